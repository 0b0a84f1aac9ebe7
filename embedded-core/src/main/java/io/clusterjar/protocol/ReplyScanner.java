package io.clusterjar.protocol;

import io.clusterjar.base.Memory;
import java.util.Arrays;

/**
 * Finds the boundaries of RESP2 and RESP3 replies without decoding them, for forwarding. A reply that arrives in
 * several chunks is scanned only once.
 *
 * <pre>
 * scanner.feed(bytes, offset, length);
 * while (scanner.next()) { ... scanner.buffer(), scanner.offset(), scanner.length() ... }
 * scanner.retainUnread();
 * </pre>
 */
public final class ReplyScanner {
    private static final byte[] NOTHING = new byte[0];
    private static final int KEPT_BUFFER_LIMIT = 64 * 1024;
    private static final int FIRST_BUFFER_BYTES = 1024;

    private final Memory memory;
    private byte[] own = NOTHING;
    private byte[] buffer = NOTHING;
    /** Start of the current reply. */
    private int start;
    /** The next byte to scan: the start of an element, or the unscanned rest of its header line. */
    private int position;
    /** Start of the current element's header line, or -1 between elements. */
    private int line = -1;

    private int end;
    /** Elements needed to complete the current reply; 0 between replies. */
    private long missing;

    private int length;

    public ReplyScanner(Memory memory) {
        this.memory = memory;
    }

    /** Adds input. The array must not change until {@link #keepRest()} is called. */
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
     * Advances to the next reply. Returns false if it is incomplete.
     *
     * @throws ProtocolError if the input is malformed; the scanner is then unusable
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

    /** Skips one scalar or aggregate header. Returns false if it is incomplete. */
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
            case '|' -> missing += 2 * number(head + 1, at) + 1; // attributes are followed by their value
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

    /** Returns the buffer that holds the current reply, valid until {@link #keepRest()}. */
    public byte[] buffer() {
        return buffer;
    }

    public int offset() {
        return start;
    }

    public int length() {
        return length;
    }

    /** Copies any incomplete reply, so that the caller can reuse its array. */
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

    /** Allocates a buffer of at least the required size and at least twice the current size. */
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

    /** Splits a range into {@code count} complete replies. */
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
