package io.clusterjar.control.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * A RESP2 reply.
 *
 * @param text the content of a scalar, one character per byte
 * @param elements the content of an array
 */
record Reply(Type type, String text, List<Reply> elements) {
    /** The maximum nesting of arrays. */
    static final int MAX_DEPTH = 32;

    enum Type {
        STATUS,
        ERROR,
        INTEGER,
        BULK,
        NIL,
        ARRAY
    }

    /** Thrown when a reply exceeds a limit. The command has been executed. */
    static final class TooLargeException extends IOException {
        TooLargeException(String message) {
            super(message);
        }
    }

    boolean isError() {
        return type == Type.ERROR;
    }

    /** Returns an element of an array, or nil if there is none. */
    Reply at(int index) {
        return index < elements.size() ? elements.get(index) : new Reply(Type.NIL, "", List.of());
    }

    /** Reads one reply of at most {@code maxBytes}. */
    static Reply read(InputStream in, int maxBytes) throws IOException {
        return new Parser(in, maxBytes).read(0);
    }

    private static final class Parser {
        private final InputStream in;
        private final int maxBytes;
        private long consumedBytes;

        Parser(InputStream in, int maxBytes) {
            this.in = in;
            this.maxBytes = maxBytes;
        }

        Reply read(int depth) throws IOException {
            int marker = next();
            String line = line();
            return switch (marker) {
                case '+' -> new Reply(Type.STATUS, line, List.of());
                case '-' -> new Reply(Type.ERROR, line, List.of());
                case ':' -> new Reply(Type.INTEGER, line, List.of());
                case '$' -> line.equals("-1") ? new Reply(Type.NIL, "", List.of()) : bulk(length(line));
                case '*' -> line.equals("-1") ? new Reply(Type.NIL, "", List.of()) : array(length(line), depth);
                default -> throw new IOException("the reply is not RESP2: it starts with byte " + marker);
            };
        }

        private Reply bulk(long length) throws IOException {
            consume(length);
            byte[] content = in.readNBytes((int) length);
            line();
            return new Reply(Type.BULK, new String(content, ISO_8859_1), List.of());
        }

        private Reply array(long count, int depth) throws IOException {
            if (depth == MAX_DEPTH) {
                throw new TooLargeException("the reply is nested more than " + MAX_DEPTH + " levels deep");
            }
            List<Reply> elements = new ArrayList<>();
            for (long i = 0; i < count; i++) {
                elements.add(read(depth + 1));
            }
            return new Reply(Type.ARRAY, "", elements);
        }

        private static long length(String line) throws IOException {
            if (!line.matches("[0-9]{1,18}")) {
                throw new IOException("the reply has an invalid length");
            }
            return Long.parseLong(line);
        }

        private String line() throws IOException {
            StringBuilder line = new StringBuilder();
            for (int c = next(); c != '\r'; c = next()) {
                line.append((char) c);
            }
            next();
            return line.toString();
        }

        private int next() throws IOException {
            consume(1);
            int c = in.read();
            if (c < 0) {
                throw new EOFException("the connection was closed");
            }
            return c;
        }

        private void consume(long bytes) throws TooLargeException {
            consumedBytes += bytes;
            if (consumedBytes > maxBytes) {
                throw new TooLargeException("the reply is larger than " + maxBytes + " bytes");
            }
        }
    }
}
