package io.clusterjar.protocol;

import io.clusterjar.base.Memory;
import java.util.Arrays;

/**
 * Finds where each reply of a server ends, in RESP2 and RESP3, and makes nothing of it: for who passes replies on as
 * they are. What came in many chunks is looked at once.
 *
 * <pre>
 * scanner.feed(bytes, offset, length);
 * while (scanner.next()) { ... scanner.buffer(), scanner.offset(), scanner.length() ... }
 * scanner.keepRest();
 * </pre>
 */
public final class ReplyScanner {
    private static final byte[] NOTHING = new byte[0];
    private static final int KEPT_BUFFER_LIMIT = 64 * 1024;
    private static final int FIRST_BUFFER_BYTES = 1024;

    private final Memory memory;
    private byte[] own = NOTHING;
    private byte[] buffer = NOTHING;
    /** Where the reply that is looked at begins. */
    private int start;
    /** Next byte to look at: the beginning of a part, or of what was not searched of its first line. */
    private int position;
    /** Where the first line of a part begins; -1 between parts. */
    private int line = -1;

    private int end;
    /** Parts that are still to come until the reply is whole; 0 before a reply. */
    private long missing;

    private int length;

    /** A scanner at the beginning of a stream, which keeps what {@code memory} lends. */
    public ReplyScanner(Memory memory) {
        this.memory = memory;
    }

    /** Gives more bytes. They are looked at until {@link #keepRest()}, and must not change before it. */
    public void feed(byte[] bytes, int offset, int count) {
        if (start == end) {
            buffer = bytes;
            start = offset;
            position = offset;
            end = offset + count;
        } else {
            append(bytes, offset, count);
        }
    }

    /**
     * Goes on to the next reply; false when it has not come whole yet.
     *
     * @throws ProtocolError when the bytes are no reply; the stream is of no use after it
     */
    public boolean next() {
        if (missing == 0) {
            start += length;
            length = 0;
            if (start == end) {
                return false;
            }
            missing = 1;
        }
        while (missing > 0) {
            if (!part()) {
                return false;
            }
            missing--;
        }
        length = position - start;
        return true;
    }

    /** Passes over the next part: a whole string or line, or the head of a collection, whose elements are parts. */
    private boolean part() {
        int head = line < 0 ? position : line;
        int at = position;
        while (at < end && buffer[at] != '\r') {
            at++;
        }
        if (at + 1 >= end) {
            line = head;
            position = at;
            return false;
        }
        switch (buffer[head]) {
            case '+', '-', ':', ',', '#', '_', '(' -> {}
            case '$', '=', '!' -> {
                long bytes = number(head + 1, at);
                if (bytes >= 0) {
                    if (end - at - 2L < bytes + 2) {
                        line = head;
                        position = at;
                        return false;
                    }
                    at += (int) bytes + 2;
                }
            }
            case '*', '~', '>' -> missing += Math.max(0, number(head + 1, at));
            case '%' -> missing += 2 * number(head + 1, at);
            case '|' -> missing += 2 * number(head + 1, at) + 1; // and then what it is about
            default -> throw new ProtocolError("unknown reply type '" + (char) (buffer[head] & 0xff) + "'");
        }
        line = -1;
        position = at + 2;
        return true;
    }

    private long number(int from, int to) {
        boolean negative = from < to && buffer[from] == '-';
        int at = negative ? from + 1 : from;
        if (at == to || to - at > 10) {
            throw new ProtocolError("invalid length in reply");
        }
        long value = 0;
        for (; at < to; at++) {
            int digit = buffer[at] - '0';
            if (digit < 0 || digit > 9) {
                throw new ProtocolError("invalid length in reply");
            }
            value = value * 10 + digit;
        }
        return negative ? -value : value;
    }

    /** Where the bytes of the reply are, until {@link #keepRest()}. */
    public byte[] buffer() {
        return buffer;
    }

    /** Where the reply begins in {@link #buffer()}. */
    public int offset() {
        return start;
    }

    /** How many bytes the reply takes. */
    public int length() {
        return length;
    }

    /** Copies what belongs to a reply that is not whole; the bytes that were fed are not needed any more. */
    public void keepRest() {
        if (missing == 0) {
            start += length;
            length = 0;
        }
        int rest = end - start;
        if (rest == 0) {
            own = own.length > KEPT_BUFFER_LIMIT ? NOTHING : own;
            buffer = own;
            start = 0;
            position = 0;
            end = 0;
        } else if (buffer != own) {
            move(own.length >= rest ? own : storage(rest));
        }
    }

    private void append(byte[] bytes, int offset, int count) {
        if (buffer != own || own.length - end < count) {
            long wanted = (long) end - start + count;
            move(own.length >= wanted ? own : storage(wanted));
        }
        System.arraycopy(bytes, offset, own, end, count);
        end += count;
    }

    /** Room that grows by doubling, but at once to the size of a long string that is on its way. */
    private byte[] storage(long wanted) {
        long room = Math.max(Math.max(wanted, 2L * own.length), FIRST_BUFFER_BYTES);
        if (room > Integer.MAX_VALUE - 8 || room > Memory.SMALL_BYTES && !memory.lends(room)) {
            throw new ProtocolError("out of memory reading a reply of " + wanted + " bytes");
        }
        return new byte[(int) room];
    }

    private void move(byte[] target) {
        System.arraycopy(buffer, start, target, 0, end - start);
        position -= start;
        line -= line < 0 ? 0 : start;
        end -= start;
        start = 0;
        own = target;
        buffer = target;
    }

    /** The whole replies within {@code bytes}, which are nothing but replies. */
    public static byte[][] split(byte[] bytes, int offset, int length, int count) {
        ReplyScanner scanner = new ReplyScanner(Memory.PLENTY);
        scanner.feed(bytes, offset, length);
        byte[][] parts = new byte[count][];
        for (int i = 0; i < count; i++) {
            if (!scanner.next()) {
                throw new ProtocolError("reply has " + i + " elements, expected " + count);
            }
            parts[i] = Arrays.copyOfRange(scanner.buffer(), scanner.offset(), scanner.offset() + scanner.length());
        }
        return parts;
    }
}
