package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.engine.config.ConfigSource;
import io.clusterjar.engine.config.IncludeStack;
import io.clusterjar.engine.util.Bytes;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Parses {@code predixy.conf} and the files that it includes. A line is a key, an optional value that may be quoted, an
 * optional opening brace and an optional comment.
 */
final class ConfParser {
    private static final int MAX_BLOCK_DEPTH = 10;

    private final PredixyConfig.Includes includes;
    private final IncludeStack files = new IncludeStack();
    private final List<ConfNode> top = new ArrayList<>();
    private final Deque<ConfNode> openBlocks = new ArrayDeque<>();

    private record Value(String text, boolean opensBlock) {}

    private ConfParser(PredixyConfig.Includes includes) {
        this.includes = includes;
    }

    /**
     * Returns the top-level entries of a file.
     *
     * @throws IllegalArgumentException for a syntax error; the message starts with the file and the line
     */
    static List<ConfNode> parse(IncludeStack.File file, PredixyConfig.Includes includes) {
        ConfParser parser = new ConfParser(includes);
        parser.files.push(file);
        parser.parseFile(file.source());
        ConfNode unclosed = parser.openBlocks.peek();
        if (unclosed != null) {
            throw error(unclosed.location(), "the block " + unclosed.key() + " has no closing brace");
        }
        return parser.top;
    }

    private void parseFile(ConfigSource source) {
        int number = 0;
        for (String line : source.text().lines().toList()) {
            number++;
            String stripped = line.strip();
            if (!stripped.isEmpty() && !stripped.startsWith("#")) {
                parseLine(source, source.name() + ":" + number, stripped);
            }
        }
    }

    private void parseLine(ConfigSource source, String location, String line) {
        int keyEnd = 0;
        while (keyEnd < line.length() && line.charAt(keyEnd) != '#' && !Character.isWhitespace(line.charAt(keyEnd))) {
            keyEnd++;
        }
        String key = Bytes.fromByteString(line.substring(0, keyEnd));
        Value value = parseValue(location, line.substring(keyEnd).strip());
        if (key.equals("}")) {
            closeBlock(location, value);
            return;
        }
        if (key.endsWith("{")) {
            throw error(location, "an opening brace must follow its key on the same line, after a space: Authority {");
        }
        ConfNode node = new ConfNode(location, key, value.text(), new ArrayList<>());
        if (node.is("Include") && !value.opensBlock()) {
            include(source, node);
            return;
        }
        ConfNode parent = openBlocks.peek();
        (parent == null ? top : parent.children()).add(node);
        if (value.opensBlock()) {
            if (openBlocks.size() == MAX_BLOCK_DEPTH) {
                throw error(location, "blocks are nested more than " + MAX_BLOCK_DEPTH + " deep");
            }
            openBlocks.push(node);
        }
    }

    private void closeBlock(String location, Value rest) {
        if (!rest.text().isEmpty() || rest.opensBlock()) {
            throw error(location, "a closing brace must be on a line of its own");
        }
        if (openBlocks.poll() == null) {
            throw error(location, "a closing brace has no matching opening brace");
        }
    }

    /** Parses what follows the key. As in predixy, a quote that is not closed extends to the end of the line. */
    private static Value parseValue(String location, String text) {
        if (!text.startsWith("\"")) {
            String plain = withoutComment(text);
            return plain.endsWith("{")
                    ? new Value(plain.substring(0, plain.length() - 1).strip(), true)
                    : new Value(plain, false);
        }
        StringBuilder quoted = new StringBuilder();
        int at = 1;
        for (; at < text.length() && text.charAt(at) != '"'; at++) {
            if (text.charAt(at) == '\\' && at + 1 < text.length()) {
                at++;
            }
            quoted.append(text.charAt(at));
        }
        String rest = at < text.length() ? withoutComment(text.substring(at + 1)) : "";
        if (!rest.isEmpty() && !rest.equals("{")) {
            throw error(location, "only an opening brace or a comment may follow a quoted value");
        }
        return new Value(quoted.toString(), !rest.isEmpty());
    }

    private static String withoutComment(String text) {
        int comment = text.indexOf('#');
        return (comment < 0 ? text : text.substring(0, comment)).strip();
    }

    private void include(ConfigSource including, ConfNode line) {
        if (line.value().isEmpty()) {
            throw error(line.location(), "Include needs a file name");
        }
        IncludeStack.File file;
        try {
            file = includes.open(including.name(), line.value());
            files.push(file);
        } catch (UncheckedIOException e) {
            throw new UncheckedIOException(line.location() + ": " + e.getMessage(), e.getCause());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(line.location() + ": " + e.getMessage(), e);
        }
        parseFile(file.source());
        files.pop();
    }

    private static IllegalArgumentException error(String location, String cause) {
        return new IllegalArgumentException(location + ": " + cause);
    }
}
