package io.clusterjar.json.path;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.json.value.JsonValue;
import io.clusterjar.json.value.Utf8;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A parsed path. It is immutable. Syntax errors and exceeded limits are {@link CommandError}s. */
public final class JsonPath {
    public static final int MAX_LENGTH_BYTES = 64 * 1024;

    /** The legacy path {@code .}, which commands use by default. */
    public static final JsonPath LEGACY_ROOT = new JsonPath(List.of(), true);

    private final List<Selector> selectors;
    private final boolean legacy;

    private JsonPath(List<Selector> selectors, boolean legacy) {
        this.selectors = selectors;
        this.legacy = legacy;
    }

    public static JsonPath compile(byte[] text) {
        try {
            return parse(text);
        } catch (PathSyntaxException invalid) {
            throw new CommandError(String.valueOf(invalid.getMessage()));
        }
    }

    /** Returns null for a syntax error. An exceeded limit is still an error. */
    public static @Nullable JsonPath compileIfValid(byte[] text) {
        try {
            return parse(text);
        } catch (PathSyntaxException invalid) {
            return null;
        }
    }

    private static JsonPath parse(byte[] text) {
        if (text.length > MAX_LENGTH_BYTES) {
            throw new CommandError("ERR JSONPath exceeds the limit of " + MAX_LENGTH_BYTES + " bytes");
        }
        String path = Bytes.text(Utf8.require(text));
        if (path.equals(".")) {
            return LEGACY_ROOT;
        }
        boolean legacy = isLegacy(path);
        String prefix = !legacy ? "" : path.startsWith(".") ? "$" : "$.";
        return new JsonPath(PathParser.parse(prefix + path), legacy);
    }

    /** Parses a path that has one character for each byte. */
    public static JsonPath compile(String byteString) {
        return compile(Bytes.latin1(byteString));
    }

    /** Returns true if the text, which need not be valid, is in the legacy syntax. */
    public static boolean isLegacy(String text) {
        return !(text.equals("$") || text.startsWith("$.") || text.startsWith("$["));
    }

    public boolean isLegacy() {
        return legacy;
    }

    public boolean isRoot() {
        return selectors.isEmpty();
    }

    /** Returns true if the path has only single names and indexes, and so has at most one match. */
    public boolean isStatic() {
        for (Selector selector : selectors) {
            boolean single = selector instanceof Selector.Names names
                    ? names.names().size() == 1
                    : selector instanceof Selector.Indexes indexes
                            && indexes.indexes().size() == 1;
            if (!single) {
                return false;
            }
        }
        return true;
    }

    /** Returns the name that a static path ends with, or null if it is the root or ends with an index. */
    public @Nullable String lastName() {
        return !isRoot() && selectors.getLast() instanceof Selector.Names names
                ? names.names().getFirst()
                : null;
    }

    /** Returns this path without its last selector. */
    public JsonPath parent() {
        return new JsonPath(selectors.subList(0, selectors.size() - 1), legacy);
    }

    /** Returns the matching values in the order of the path. */
    public List<JsonValue> select(JsonValue root) {
        return select(root, new Work());
    }

    /** Same as {@link #select(JsonValue)}, but shares a budget with other evaluations. */
    public List<JsonValue> select(JsonValue root, Work work) {
        return new Evaluation(root, work).values(selectors, root);
    }

    /** Returns a new mutable list of the matches with their locations, in the order of the path. */
    public List<Match> locate(JsonValue root, Work work) {
        return new Evaluation(root, work).matches(selectors);
    }
}
