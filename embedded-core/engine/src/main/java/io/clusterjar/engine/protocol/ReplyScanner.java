package io.clusterjar.engine.protocol;

import io.clusterjar.engine.port.memory.Memory;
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
    private static final byte[] EMPTY = new byte[0];
    private static final int MAX_RETAINED_BYTES = 64 * 1024;
    private static final int INITIAL_BUFFER_BYTES = 1024;

    private final Memory memory;
    private byte[] ownBuffer = EMPTY;
    private byte[] buffer = EMPTY;
    /** Start of the current reply. */
    private int start;
    /** The next byte to scan: the start of an element, or the unscanned rest of its header line. */
    private int position;
    /** Start of the current element's header line, or -1 between elements. */
    private int lineStart = -1;

    private int end;
    /** Elements needed to complete the current reply; 0 between replies. */
    private long pendingElements;

    private int length;

    public ReplyScanner(Memory memory) {
        this.memory = memory;
    }

    /** Adds input. The array must not change until {@link #retainUnread()} is called. */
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
     * @throws RespProtocolException if the input is malformed; the scanner is then unusable
     */
    public boolean next() {
        if (pendingElements == 0) {
            start += length;
            length = 0;
            if (start == end) {
                return false;
            }
            pendingElements = 1;
        }
        while (pendingElements > 0) {
            if (!skipElement()) {
                return false;
            }
            pendingElements--;
        }
        length = position - start;
        return true;
    }

    /** Skips one scalar or aggregate header. Returns false if it is incomplete. */
    private boolean skipElement() {
        int head = lineStart < 0 ? position : lineStart;
        int at = position;
        while (at < end && buffer[at] != '\r') {
            at++;
        }
        if (at + 1 >= end) {
            lineStart = head;
            position = at;
            return false;
        }
        switch (buffer[head]) {
            case '+', '-', ':', ',', '#', '_', '(' -> {}
            case '$', '=', '!' -> {
                long bytes = parseLength(head + 1, at);
                if (bytes >= 0) {
                    if (end - at - 2L < bytes + 2) {
                        lineStart = head;
                        position = at;
                        return false;
                    }
                    at += (int) bytes + 2;
                }
            }
            case '*', '~', '>' -> pendingElements += Math.max(0, parseLength(head + 1, at));
            case '%' -> pendingElements += 2 * parseLength(head + 1, at);
            case '|' -> pendingElements += 2 * parseLength(head + 1, at) + 1; // attributes are followed by their value
            default -> throw new RespProtocolException("unknown reply type '" + (char) (buffer[head] & 0xff) + "'");
        }
        lineStart = -1;
        position = at + 2;
        return true;
    }

    private long parseLength(int from, int to) {
        boolean negative = from < to && buffer[from] == '-';
        int at = negative ? from + 1 : from;
        if (at == to || to - at > 10) {
            throw new RespProtocolException("invalid length in reply");
        }
        long value = 0;
        for (; at < to; at++) {
            int digit = buffer[at] - '0';
            if (digit < 0 || digit > 9) {
                throw new RespProtocolException("invalid length in reply");
            }
            value = value * 10 + digit;
        }
        return negative ? -value : value;
    }

    /** Returns the buffer that holds the current reply, valid until {@link #retainUnread()}. */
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
    public void retainUnread() {
        if (pendingElements == 0) {
            start += length;
            length = 0;
        }
        int rest = end - start;
        if (rest == 0) {
            ownBuffer = ownBuffer.length > MAX_RETAINED_BYTES ? EMPTY : ownBuffer;
            buffer = ownBuffer;
            start = 0;
            position = 0;
            end = 0;
        } else if (buffer != ownBuffer) {
            move(ownBuffer.length >= rest ? ownBuffer : allocate(rest));
        }
    }

    private void append(byte[] bytes, int offset, int count) {
        if (buffer != ownBuffer || ownBuffer.length - end < count) {
            long required = (long) end - start + count;
            move(ownBuffer.length >= required ? ownBuffer : allocate(required));
        }
        System.arraycopy(bytes, offset, ownBuffer, end, count);
        end += count;
    }

    /** Allocates a buffer of at least the required size and at least twice the current size. */
    private byte[] allocate(long required) {
        long capacity = Math.max(Math.max(required, 2L * ownBuffer.length), INITIAL_BUFFER_BYTES);
        if (capacity > Integer.MAX_VALUE - 8 || capacity > Memory.SMALL_BYTES && !memory.canAllocate(capacity)) {
            throw new RespProtocolException("out of memory reading a reply of " + required + " bytes");
        }
        return new byte[(int) capacity];
    }

    private void move(byte[] target) {
        System.arraycopy(buffer, start, target, 0, end - start);
        position -= start;
        lineStart -= lineStart < 0 ? 0 : start;
        end -= start;
        start = 0;
        ownBuffer = target;
        buffer = target;
    }

    /** Splits a range into {@code count} complete replies. */
    public static byte[][] split(byte[] bytes, int offset, int length, int count) {
        ReplyScanner scanner = new ReplyScanner(Memory.UNLIMITED);
        scanner.feed(bytes, offset, length);
        byte[][] parts = new byte[count][];
        for (int i = 0; i < count; i++) {
            if (!scanner.next()) {
                throw new RespProtocolException("reply has " + i + " elements, expected " + count);
            }
            parts[i] = Arrays.copyOfRange(scanner.buffer(), scanner.offset(), scanner.offset() + scanner.length());
        }
        return parts;
    }
}
