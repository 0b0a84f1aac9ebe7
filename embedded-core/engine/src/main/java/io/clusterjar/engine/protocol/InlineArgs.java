package io.clusterjar.engine.protocol;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Splits an inline request or configuration line into arguments, like {@code sdssplitargs}. Handles white space, single
 * and double quotes, and escapes such as {@code \xHH}.
 */
public final class InlineArgs {
    private InlineArgs() {}

    /**
     * Splits the UTF-8 bytes of a line. Arguments can be binary, so they are returned with one char per byte.
     *
     * @throws RespProtocolException if the quotes are unbalanced
     */
    public static List<String> of(String line) {
        return of(line.getBytes(StandardCharsets.UTF_8));
    }

    public static List<String> of(byte[] bytes) {
        Args args = new Args();
        split(bytes, 0, bytes.length, args);
        return args.texts(0);
    }

    /**
     * Splits a range of {@code line} into {@code args}, which receives a new buffer.
     *
     * @throws RespProtocolException if the quotes are unbalanced
     */
    public static void split(byte[] line, int from, int to, Args args) {
        split(line, from, to, args, false);
    }

    /** Same as {@link #split(byte[], int, int, Args)}. With {@code joinsQuotes}, {@code "a"'b'c} is one argument. */
    public static void split(byte[] line, int from, int to, Args args, boolean joinsQuotes) {
        byte[] out = new byte[to - from];
        args.reset(out);
        int written = 0;
        int at = from;
        while (true) {
            while (at < to && isSpace(line[at])) {
                at++;
            }
            if (at >= to) {
                return;
            }
            int argStart = written;
            int quote = 0;
            boolean done = false;
            while (!done) {
                int b = at < to ? line[at] : -1;
                boolean ended = at >= to;
                if (quote != 0) {
                    if (ended) {
                        throw unbalanced();
                    }
                    if (quote == '"'
                            && b == '\\'
                            && at + 3 < to
                            && line[at + 1] == 'x'
                            && hex(line[at + 2]) >= 0
                            && hex(line[at + 3]) >= 0) {
                        out[written++] = (byte) (hex(line[at + 2]) * 16 + hex(line[at + 3]));
                        at += 3;
                    } else if (quote == '"' && b == '\\' && at + 1 < to) {
                        out[written++] = unescape(line[++at]);
                    } else if (quote == '\'' && b == '\\' && at + 1 < to && line[at + 1] == '\'') {
                        out[written++] = line[++at];
                    } else if (b == quote && joinsQuotes) {
                        quote = 0;
                    } else if (b == quote) {
                        if (at + 1 < to && !isSpace(line[at + 1])) {
                            throw unbalanced(); // a closing quote must end the argument
                        }
                        done = true;
                    } else {
                        out[written++] = (byte) b;
                    }
                } else if (ended || endsArg(b)) {
                    done = true;
                } else if (b == '"' || b == '\'') {
                    quote = b;
                } else {
                    out[written++] = (byte) b;
                }
                if (at < to) {
                    at++;
                }
            }
            args.add(argStart, written - argStart);
        }
    }

    private static RespProtocolException unbalanced() {
        return new RespProtocolException("unbalanced quotes in request");
    }

    private static boolean isSpace(int b) {
        return b == ' ' || (b >= '\t' && b <= '\r');
    }

    /**
     * Returns true if the byte ends an unquoted argument. Unlike between arguments, VT and FF do not count, but NUL
     * does.
     */
    private static boolean endsArg(int b) {
        return b == ' ' || b == '\t' || b == '\n' || b == '\r' || b == 0;
    }

    private static byte unescape(byte b) {
        return switch (b) {
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'b' -> '\b';
            case 'a' -> 7;
            default -> b;
        };
    }

    private static int hex(int b) {
        if (b >= '0' && b <= '9') {
            return b - '0';
        }
        int lower = b | 0x20;
        return lower >= 'a' && lower <= 'f' ? lower - 'a' + 10 : -1;
    }
}
