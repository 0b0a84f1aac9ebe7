package io.clusterjar.engine.protocol;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An incremental decoder for RESP2 and RESP3 replies, used by internal clients and the replication handshake. A reply
 * that arrives in several chunks is parsed only once.
 */
public final class RespReader {
    public static final int DEPTH_LIMIT = 128;

    private static final int MAX_RETAINED_BYTES = 64 * 1024;

    /** An incomplete aggregate. */
    private static final class Frame {
        final byte type;
        final long expected;
        final List<RespValue> elements;

        Frame(byte type, long expected) {
            this.type = type;
            this.expected = expected;
            elements = new ArrayList<>((int) Math.min(expected, 1024));
        }
    }

    private final Deque<Frame> frames = new ArrayDeque<>();
    private byte[] buffer = new byte[256];
    private int position;
    private int end;
    private int searched;

    public RespReader() {}

    /** Copies input into the reader's buffer. */
    public void feed(byte[] bytes, int offset, int length) {
        if (buffer.length - end < length) {
            int rest = end - position;
            byte[] target = buffer.length - rest >= length && position > 0 && rest < buffer.length / 2
                    ? buffer
                    : new byte[Math.max(Math.addExact(rest, length), rest == 0 ? 256 : buffer.length * 2)];
            System.arraycopy(buffer, position, target, 0, rest);
            searched = Math.max(0, searched - position);
            buffer = target;
            position = 0;
            end = rest;
        }
        System.arraycopy(bytes, offset, buffer, end, length);
        end += length;
    }

    public int buffered() {
        return end - position;
    }

    /** Removes and returns the unread bytes, for when the stream switches to another format. */
    public byte[] takeUnread() {
        byte[] rest = Arrays.copyOfRange(buffer, position, end);
        position = 0;
        end = 0;
        searched = 0;
        return rest;
    }

    /**
     * Returns the next reply, or null if more input is needed.
     *
     * @throws RespProtocolException if the input is malformed
     */
    public @Nullable RespValue next() {
        while (true) {
            RespValue value = readElement();
            if (value == null) {
                return null;
            }
            value = complete(value);
            if (value != null) {
                if (position == end) {
                    position = 0;
                    end = 0;
                    searched = 0;
                    if (buffer.length > MAX_RETAINED_BYTES) {
                        buffer = new byte[256];
                    }
                }
                return value;
            }
        }
    }

    /** Marks that an aggregate header was read. Compared by identity. */
    private static final RespValue AGGREGATE_START = new RespValue.Status("BEGUN");

    /** Adds a value to the open aggregates. Returns the top-level value once it is complete, otherwise null. */
    private @Nullable RespValue complete(RespValue first) {
        RespValue value = first;
        if (value == AGGREGATE_START) {
            Frame frame = frames.getLast();
            if (frame.expected > 0) {
                return null;
            }
            frames.removeLast();
            value = toAggregate(frame);
        }
        while (!frames.isEmpty()) {
            Frame frame = frames.getLast();
            frame.elements.add(value);
            if (frame.elements.size() < frame.expected) {
                return null;
            }
            frames.removeLast();
            value = toAggregate(frame);
        }
        return value;
    }

    private static RespValue toAggregate(Frame frame) {
        List<RespValue> elements = frame.elements;
        return switch (frame.type) {
            case '*' -> new RespValue.Array(elements);
            case '~' -> new RespValue.SetReply(elements);
            case '>' -> new RespValue.Push(elements);
            case '%' -> new RespValue.MapReply(elements);
            default ->
                new RespValue.Attributed(elements.subList(0, elements.size() - 1), elements.get(elements.size() - 1));
        };
    }

    private @Nullable RespValue readElement() {
        while (position < end && buffer[position] == '\n') {
            consume(position + 1); // a master sends newlines as keep-alives
        }
        int lineEnd = lineEnd();
        if (lineEnd < 0) {
            return null;
        }
        int start = position;
        if (start == lineEnd) {
            throw new RespProtocolException("reply without a type");
        }
        byte type = buffer[start];
        switch (type) {
            case '$', '=', '!' -> {
                return readString(type, start, lineEnd);
            }
            case '*', '~', '>', '%', '|' -> {
                return beginAggregate(type, number(start + 1, lineEnd), lineEnd);
            }
            default -> {}
        }
        String text = new String(buffer, start + 1, lineEnd - start - 1, StandardCharsets.ISO_8859_1);
        RespValue value = switch (type) {
            case '+' -> new RespValue.Status(text);
            case '-' -> new RespValue.ErrorReply(text);
            case ':' -> new RespValue.Int(number(start + 1, lineEnd));
            case '_' -> new RespValue.Null(RespValue.Null.Kind.RESP3);
            case '#' -> new RespValue.Bool(text.equals("t"));
            case '(' -> new RespValue.BigNumber(text);
            case ',' -> new RespValue.Dbl(number(text));
            default -> throw new RespProtocolException("unknown reply type '" + (char) (type & 0xff) + "'");
        };
        consume(lineEnd + 2);
        return value;
    }

    private @Nullable RespValue readString(byte type, int start, int lineEnd) {
        long length = number(start + 1, lineEnd);
        if (length < 0) {
            consume(lineEnd + 2);
            return new RespValue.Null(RespValue.Null.Kind.BULK);
        }
        if (length > Integer.MAX_VALUE - 64) {
            throw new RespProtocolException("invalid bulk length");
        }
        int from = lineEnd + 2;
        if (end - from < length + 2) {
            reserve((int) length + 2 + from - position);
            return null;
        }
        byte[] bytes = Arrays.copyOfRange(buffer, from, from + (int) length);
        consume(from + (int) length + 2);
        return switch (type) {
            case '$' -> new RespValue.Bulk(bytes);
            case '!' -> new RespValue.ErrorReply(new String(bytes, StandardCharsets.ISO_8859_1));
            default -> verbatim(bytes);
        };
    }

    private static RespValue verbatim(byte[] bytes) {
        if (bytes.length < 4) {
            throw new RespProtocolException("invalid verbatim string");
        }
        return new RespValue.Verbatim(
                new String(bytes, 0, 3, StandardCharsets.ISO_8859_1), Arrays.copyOfRange(bytes, 4, bytes.length));
    }

    private RespValue beginAggregate(byte type, long count, int lineEnd) {
        consume(lineEnd + 2);
        if (count < 0) {
            return new RespValue.Null(RespValue.Null.Kind.ARRAY);
        }
        if (frames.size() == DEPTH_LIMIT) {
            throw new RespProtocolException("reply nested deeper than " + DEPTH_LIMIT);
        }
        long expected = switch (type) {
            case '%' -> count * 2;
            case '|' -> count * 2 + 1;
            default -> count;
        };
        frames.addLast(new Frame(type, expected));
        return AGGREGATE_START;
    }

    /**
     * Grows the buffer ahead of a long string, to avoid a copy per chunk. The declared length is not trusted in full.
     */
    private void reserve(int declared) {
        int required = (int) Math.min(declared, 2L * (end - position) + MAX_RETAINED_BYTES);
        if (buffer.length - position < required) {
            int rest = end - position;
            byte[] target = new byte[Math.max(required, Math.min(buffer.length * 2, 1 << 20))];
            System.arraycopy(buffer, position, target, 0, rest);
            searched = Math.max(0, searched - position);
            buffer = target;
            position = 0;
            end = rest;
        }
    }

    private void consume(int to) {
        position = to;
        searched = to;
    }

    private int lineEnd() {
        for (int at = Math.max(position, searched); at + 1 < end; at++) {
            if (buffer[at] == '\r' && buffer[at + 1] == '\n') {
                searched = at;
                return at;
            }
        }
        searched = Math.max(position, end - 1);
        return -1;
    }

    private long number(int from, int to) {
        int at = from;
        boolean negative = at < to && buffer[at] == '-';
        if (negative || (at < to && buffer[at] == '+')) {
            at++;
        }
        if (at == to || to - at > 19) {
            throw new RespProtocolException("invalid number");
        }
        long value = 0; // accumulated as a negative number, which has the larger range
        for (; at < to; at++) {
            int digit = buffer[at] - '0';
            if (digit < 0 || digit > 9) {
                throw new RespProtocolException("invalid number");
            }
            value = value * 10 - digit;
        }
        return negative ? value : -value;
    }

    private static double number(String text) {
        return switch (text) {
            case "inf", "+inf" -> Double.POSITIVE_INFINITY;
            case "-inf" -> Double.NEGATIVE_INFINITY;
            case "nan", "-nan" -> Double.NaN;
            default -> {
                try {
                    yield Double.parseDouble(text);
                } catch (NumberFormatException _) {
                    throw new RespProtocolException("invalid double '" + text + "'");
                }
            }
        };
    }
}
