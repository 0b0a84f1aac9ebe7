package io.clusterjar.control.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.SocketConnection.UnusableReplyException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/** The input and output syntax of {@code redis-cli}. Arguments and replies have one character per byte. */
final class RedisCli {
    static final String ERROR_PREFIX = "(error) ";

    /** Commands whose reply redis-cli prints without quotes. */
    private static final Set<String> RAW_OUTPUT = AllowLists.words("""
            info lolwut client|info client|list cluster|info cluster|nodes latency|doctor latency|graph memory|doctor
            memory|malloc-stats
            """);

    /** The maximum nesting of arrays, which bounds the indentation. */
    private static final int MAX_DEPTH = 32;

    private static final String ESCAPE_LETTERS = "nrtba";
    private static final String ESCAPED_CHARACTERS = "\n\r\t\b\007";
    private static final String SPACES = " \t\n\r\f\013";

    private RedisCli() {}

    /** Returns the UTF-8 encoding of a text, one character per byte. */
    static String bytesOf(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    /**
     * Splits a line into arguments, like {@code sdssplitargs}.
     *
     * @throws IllegalArgumentException if a quote is not closed, or is followed by something other than a space
     */
    static List<String> split(String text) {
        String line = bytesOf(text);
        List<String> args = new ArrayList<>();
        int i = 0;
        while (i < line.length()) {
            if (isSpace(line, i)) {
                i++;
                continue;
            }
            StringBuilder arg = new StringBuilder();
            while (!isSpace(line, i)) {
                char c = line.charAt(i++);
                if (c == '"' || c == '\'') {
                    i = readQuoted(line, i, c, arg);
                } else {
                    arg.append(c);
                }
            }
            args.add(arg.toString());
        }
        return args;
    }

    private static boolean isSpace(String line, int index) {
        return index == line.length() || SPACES.indexOf(line.charAt(index)) >= 0;
    }

    /** Appends the text up to the closing quote, and returns the index after that quote. */
    private static int readQuoted(String line, int start, char quote, StringBuilder arg) {
        int i = start;
        while (i < line.length()) {
            char c = line.charAt(i++);
            if (c == quote) {
                if (!isSpace(line, i)) {
                    throw new IllegalArgumentException(
                            "the closing quote at byte " + i + " must be followed by a space");
                }
                return i;
            }
            if (c != '\\' || i == line.length() || (quote == '\'' && line.charAt(i) != '\'')) {
                arg.append(c);
            } else if (isHexEscape(line, i)) {
                arg.append((char) HexFormat.fromHexDigits(line, i + 1, i + 3));
                i += 3;
            } else {
                char escaped = line.charAt(i++);
                int letter = ESCAPE_LETTERS.indexOf(escaped);
                arg.append(letter < 0 ? escaped : ESCAPED_CHARACTERS.charAt(letter));
            }
        }
        throw new IllegalArgumentException("the quote at byte " + start + " is not closed");
    }

    private static boolean isHexEscape(String line, int index) {
        return line.charAt(index) == 'x'
                && index + 2 < line.length()
                && HexFormat.isHexDigit(line.charAt(index + 1))
                && HexFormat.isHexDigit(line.charAt(index + 2));
    }

    /** Returns a line that {@link #split} turns into these arguments. It consists of printable ASCII. */
    static String join(List<String> args) {
        return String.join(
                " ",
                args.stream()
                        .map(arg -> arg.matches("[!-~&&[^\"'\\\\]]+") ? arg : quote(arg))
                        .toList());
    }

    /** Formats the reply to a command, which is named as in {@link AllowLists#COMMANDS}. */
    static String format(String command, Reply reply) throws UnusableReplyException {
        return RAW_OUTPUT.contains(command) && reply.type() == Reply.Type.BULK
                ? printable(reply.text().replace("\r\n", "\n").stripTrailing())
                : format(reply, "", 0);
    }

    private static String format(Reply reply, String indent, int depth) throws UnusableReplyException {
        return switch (reply.type()) {
            case STATUS -> printable(reply.text());
            case ERROR -> ERROR_PREFIX + printable(reply.text());
            case INTEGER -> "(integer) " + reply.text();
            case BULK -> quote(reply.text());
            case NIL -> "(nil)";
            case ARRAY -> formatArray(reply.elements(), indent, depth);
        };
    }

    private static String formatArray(List<Reply> elements, String indent, int depth) throws UnusableReplyException {
        if (depth == MAX_DEPTH) {
            throw new UnusableReplyException("the reply is nested more than " + MAX_DEPTH + " levels deep");
        }
        int width = String.valueOf(elements.size()).length();
        String nested = indent + " ".repeat(width + 2);
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < elements.size(); i++) {
            String number = String.valueOf(i + 1);
            out.append(i == 0 ? "" : "\n" + indent).append(" ".repeat(width - number.length()));
            out.append(number).append(") ").append(format(elements.get(i), nested, depth + 1));
        }
        return elements.isEmpty() ? "(empty array)" : out.toString();
    }

    private static String quote(String bytes) {
        StringBuilder out = new StringBuilder("\"");
        for (int i = 0; i < bytes.length(); i++) {
            char c = bytes.charAt(i);
            int letter = ESCAPED_CHARACTERS.indexOf(c);
            if (c == '"' || c == '\\') {
                out.append('\\').append(c);
            } else if (letter >= 0) {
                out.append('\\').append(ESCAPE_LETTERS.charAt(letter));
            } else {
                out.append(c >= ' ' && c <= '~' ? String.valueOf(c) : hex(c));
            }
        }
        return out.append('"').toString();
    }

    /** Decodes UTF-8 and escapes control characters other than line feeds, which redis-cli would pass to a terminal. */
    static String printable(String bytes) {
        StringBuilder out = new StringBuilder();
        new String(bytes.getBytes(ISO_8859_1), UTF_8)
                .chars()
                .forEach(c -> out.append(Character.isISOControl(c) && c != '\n' ? hex(c) : String.valueOf((char) c)));
        return out.toString();
    }

    private static String hex(int c) {
        return "\\x" + HexFormat.of().toHexDigits((byte) c);
    }
}
