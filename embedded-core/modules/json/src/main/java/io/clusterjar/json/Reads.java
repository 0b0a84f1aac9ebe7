package io.clusterjar.json;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.json.path.JsonPath;
import io.clusterjar.json.path.Work;
import io.clusterjar.json.value.JsonValue;
import io.clusterjar.json.value.JsonWriter;
import io.clusterjar.json.value.Utf8;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code JSON.GET}, {@code JSON.MGET} and {@code JSON.RESP}. */
final class Reads {
    private Reads() {}

    /** The arguments of {@code JSON.GET}. Options and paths can be in any order. */
    private static final class GetOptions {
        private final List<String> paths = new ArrayList<>();
        private String indent = "";
        private String newline = "";
        private String space = "";
        private boolean expand;
        private boolean deep;

        GetOptions(Call call) {
            Args args = call.args();
            // As in Redis, an argument that is not UTF-8 ends the request.
            for (int i = 2; i < args.count() && Utf8.isValid(args.copy(i)); i++) {
                if (args.is(i, "indent")) {
                    indent = text(call, ++i);
                } else if (args.is(i, "newline")) {
                    newline = text(call, ++i);
                } else if (args.is(i, "space")) {
                    space = text(call, ++i);
                } else if (args.is(i, "format")) {
                    readFormat(call, ++i);
                } else if (!args.is(i, "noescape")) { // Output never escapes characters beyond ASCII.
                    paths.add(args.text(i));
                }
            }
            if (paths.isEmpty()) {
                paths.add(".");
            }
        }

        private void readFormat(Call call, int index) {
            if (!Replies.isResp3(call)) {
                throw new CommandError(Errors.NO_RESP2_FORMAT);
            }
            String format = text(call, index);
            deep = format.equalsIgnoreCase("expand");
            expand = deep || format.equalsIgnoreCase("expand1");
            if (!expand && !format.equalsIgnoreCase("string")) {
                throw new CommandError(Errors.WRONG_REPLY_FORMAT);
            }
        }

        private static String text(Call call, int index) {
            if (index >= call.args().count()) {
                throw CommandError.wrongArity(call.args());
            }
            return Bytes.text(Utf8.require(call.args().copy(index)));
        }
    }

    static CallOutcome get(Call call) {
        GetOptions options = new GetOptions(call);
        JsonValue root = Arguments.root(call, 1);
        if (root == null) {
            return call.reply().nullBulk();
        }
        if (options.expand) {
            return getExpanded(call, root, options);
        }
        JsonWriter writer = Replies.writer(call, new JsonWriter.Layout(options.indent, options.newline, options.space));
        if (options.paths.size() > 1) {
            writeSeveral(writer, root, options.paths);
        } else {
            JsonPath path = JsonPath.compile(options.paths.getFirst());
            Work work = new Work();
            List<JsonValue> values = path.select(root, work);
            if (path.isLegacy()) {
                writer.value(first(values));
            } else {
                writer.array(Replies.charge(values, work));
            }
        }
        return call.reply().bulk(writer.toBytes());
    }

    private static CallOutcome getExpanded(Call call, JsonValue root, GetOptions options) {
        Work work = new Work();
        List<List<JsonValue>> results = new ArrayList<>();
        for (String path : options.paths) {
            results.add(Replies.charge(JsonPath.compile(path).select(root, work), work));
        }
        call.reply().array(results.size());
        for (List<JsonValue> values : results) {
            Replies.expandAll(call.reply(), values, options.deep);
        }
        return call.reply().done();
    }

    /** Writes an object with a member for each valid path. */
    private static void writeSeveral(JsonWriter writer, JsonValue root, List<String> paths) {
        boolean legacy = paths.stream().allMatch(JsonPath::isLegacy);
        Work work = new Work();
        Map<String, List<JsonValue>> members = new LinkedHashMap<>();
        for (String text : paths) {
            JsonPath path = JsonPath.compileIfValid(Bytes.latin1(text));
            if (path != null) {
                List<JsonValue> values = path.select(root, work);
                members.put(text, Replies.charge(legacy ? List.of(first(values)) : values, work));
            }
        }
        writer.object(members, legacy);
    }

    static CallOutcome multiGet(Call call) {
        int pathIndex = call.args().count() - 1;
        JsonPath path = Arguments.pathIfValid(call, pathIndex);
        Work work = new Work();
        List<byte @Nullable []> texts = new ArrayList<>();
        for (int i = 1; i < pathIndex; i++) {
            // The metadata names only the first key, so the dispatcher has not checked the others.
            if (i > 1 && !call.canReadKey(call.args().copy(i))) {
                throw new CommandError("NOPERM No permissions to access a key");
            }
            KeyEntry entry = call.readEntry(i);
            texts.add(
                    path != null && entry != null && entry.value() instanceof JsonDocument document
                            ? text(call, path, document.root(), work)
                            : null);
        }
        call.reply().array(texts.size());
        for (byte[] text : texts) {
            if (text == null) {
                call.reply().nullBulk();
            } else {
                call.reply().bulk(text);
            }
        }
        return call.reply().done();
    }

    private static byte @Nullable [] text(Call call, JsonPath path, JsonValue root, Work work) {
        List<JsonValue> values = Replies.charge(path.select(root, work), work);
        if (path.isLegacy()) {
            return values.isEmpty() ? null : Replies.text(call, values.getFirst());
        }
        return Replies.writer(call, JsonWriter.Layout.COMPACT).array(values).toBytes();
    }

    static CallOutcome resp(Call call) {
        JsonValue root = Arguments.root(call, 1);
        if (root == null) {
            return call.reply().nullBulk();
        }
        JsonPath path = Arguments.path(call, 2);
        Work work = new Work();
        List<JsonValue> values = path.select(root, work);
        if (path.isLegacy()) {
            return Replies.bracketed(call.reply(), first(values));
        }
        call.reply().array(Replies.charge(values, work).size());
        for (JsonValue value : values) {
            Replies.bracketed(call.reply(), value);
        }
        return call.reply().done();
    }

    /** Returns the match that a read with a legacy path uses. */
    static JsonValue first(List<JsonValue> values) {
        if (values.isEmpty()) {
            throw new CommandError(Errors.NO_PATH);
        }
        return values.getFirst();
    }
}
