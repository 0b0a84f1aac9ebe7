package io.clusterjar.engine.protocol;

import io.clusterjar.engine.port.memory.Memory;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Encodes RESP2 or RESP3 into a growable buffer. RESP3 types fall back to RESP2 as in Redis: a map becomes a flat array
 * and a double becomes a bulk string.
 *
 * <p>With a memory limit, a failed allocation does not throw, because that would interrupt a write command. The output
 * is dropped instead, and {@link #isOverflowed()} returns true until the buffer is truncated to before the gap.
 */
public final class RespWriter {
    private static final byte[] CRLF = {'\r', '\n'};
    private static final int INITIAL_BYTES = 512;
    /** Assumed minimum size of an element, such as {@code :1}. */
    private static final int ELEMENT_BYTES = 4;

    private byte[] buffer = new byte[INITIAL_BYTES];
    private int length;
    private int version = 2;
    private final @Nullable Memory memory;
    private boolean overflowed;
    /** The length at which output was first dropped. */
    private int validLength;

    /** Creates a writer without a memory limit. */
    public RespWriter() {
        memory = null;
    }

    public RespWriter(Memory memory) {
        this.memory = memory;
    }

    /** Returns true if output was dropped for lack of memory, which makes the content invalid. */
    public boolean isOverflowed() {
        return overflowed;
    }

    /** Returns the protocol version, 2 or 3. */
    public int version() {
        return version;
    }

    /** Sets the protocol version for subsequent replies. */
    public void version(int version) {
        this.version = version;
    }

    /** Returns the backing array, valid up to {@link #length()}. */
    public byte[] buffer() {
        return buffer;
    }

    public int length() {
        return length;
    }

    public byte[] toBytes() {
        return Arrays.copyOf(buffer, length);
    }

    /** Encodes a request with UTF-8 arguments. */
    public static byte[] request(String... args) {
        RespWriter out = new RespWriter();
        out.array(args.length);
        for (String arg : args) {
            out.bulk(arg.getBytes(StandardCharsets.UTF_8));
        }
        return out.toBytes();
    }

    public static byte[] request(byte[][] args) {
        RespWriter out = new RespWriter();
        out.array(args.length);
        for (byte[] arg : args) {
            out.bulk(arg);
        }
        return out.toBytes();
    }

    /** Transfers the backing array to the caller and empties the writer. Read {@link #length()} first. */
    public byte[] take() {
        byte[] taken = buffer;
        buffer = new byte[INITIAL_BYTES];
        truncate(0);
        return taken;
    }

    /** Discards everything after the first {@code length} bytes. */
    public void truncate(int length) {
        this.length = length;
        overflowed &= length > validLength;
        if (length == 0 && buffer.length > Memory.SMALL_BYTES) {
            buffer = new byte[INITIAL_BYTES]; // last, because the allocation can fail
        }
    }

    /** Discards everything, but keeps a buffer of up to {@code keptBytes} for the next use. */
    public void clear(int keptBytes) {
        if (buffer.length > keptBytes) {
            truncate(0);
        } else {
            length = 0;
            overflowed = false;
        }
    }

    /** Shrinks an empty buffer to its initial size. For idle connections. */
    public void shrink() {
        if (length == 0 && buffer.length > INITIAL_BYTES) {
            buffer = new byte[INITIAL_BYTES];
        }
    }

    /** Discards the first {@code count} bytes. */
    public void drop(int count) {
        if (count > 0 && count < length) {
            System.arraycopy(buffer, count, buffer, 0, length - count);
        }
        truncate(length - count);
    }

    public void status(String text) {
        if (!ensureCapacity(text.length() + 3)) {
            return;
        }
        buffer[length++] = '+';
        ascii(text);
        crlf();
    }

    /** Writes an error. Trailing line breaks are removed, and others become spaces. */
    public void error(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        if (!ensureCapacity(bytes.length + 3)) {
            return;
        }
        int end = bytes.length;
        while (end > 0 && isLineEnd(bytes[end - 1])) {
            end--;
        }
        buffer[length++] = '-';
        for (int i = 0; i < end; i++) {
            buffer[length++] = isLineEnd(bytes[i]) ? (byte) ' ' : bytes[i];
        }
        crlf();
    }

    private static boolean isLineEnd(byte b) {
        return b == '\r' || b == '\n';
    }

    public void integer(long value) {
        if (!ensureCapacity(24)) {
            return;
        }
        header(':', value);
    }

    public void bulk(byte[] bytes) {
        bulk(bytes, 0, bytes.length);
    }

    /**
     * Starts a bulk string, to be completed with {@link #bulkChunk} and {@link #endBulk}. Returns false if there is no
     * memory for it; the caller must then call neither.
     */
    public boolean beginBulk(int count) {
        boolean fits = ensureCapacity(count + 26);
        if (fits) {
            header('$', count);
        }
        return fits;
    }

    /** Appends to the bulk string that {@link #beginBulk} started. */
    public void bulkChunk(byte[] bytes, int offset, int count) {
        System.arraycopy(bytes, offset, buffer, length, count);
        length += count;
    }

    public void endBulk() {
        crlf();
    }

    public void bulk(byte[] bytes, int offset, int count) {
        if (!ensureCapacity(count + 26)) {
            return;
        }
        header('$', count);
        System.arraycopy(bytes, offset, buffer, length, count);
        length += count;
        crlf();
    }

    /** Writes a bulk string in ISO 8859-1. */
    public void bulk(String text) {
        bulk(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    public void bulkInteger(long value) {
        bulk(Long.toString(value));
    }

    /** Writes {@code $-1} in RESP2 and {@code _} in RESP3. */
    public void nullBulk() {
        raw(version == 2 ? "$-1\r\n" : "_\r\n");
    }

    /** Writes {@code *-1} in RESP2 and {@code _} in RESP3. */
    public void nullArray() {
        raw(version == 2 ? "*-1\r\n" : "_\r\n");
    }

    public void array(long count) {
        if (!ensureCapacity(24)) {
            return;
        }
        header('*', count);
        reserveElements(count);
    }

    /**
     * Reserves space for a large aggregate, so that an oversized reply fails early and others are copied less often.
     */
    private void reserveElements(long count) {
        if (count > Memory.SMALL_BYTES) {
            ensureCapacity((int) Math.min(Integer.MAX_VALUE, count * ELEMENT_BYTES));
        }
    }

    /** Writes a map header, or the header of a flat array in RESP2. */
    public void map(long pairs) {
        if (!ensureCapacity(24)) {
            return;
        }
        if (version == 2) {
            header('*', pairs * 2);
        } else {
            header('%', pairs);
        }
        reserveElements(pairs * 2);
    }

    /** Inserts an array header at offset {@code at}, like a deferred length in Redis. */
    public void insertArrayHeader(int at, long count) {
        int from = length;
        array(count);
        moveBefore(at, from);
    }

    /** Inserts a map header at offset {@code at}. */
    public void insertMapHeader(int at, long pairs) {
        int from = length;
        map(pairs);
        moveBefore(at, from);
    }

    /** Moves the bytes from offset {@code from} onwards to offset {@code at}, shifting the bytes in between. */
    public void moveBefore(int at, int from) {
        int size = length - from;
        if (!ensureCapacity(size)) {
            return;
        }
        System.arraycopy(buffer, at, buffer, at + size, length - at);
        System.arraycopy(buffer, length, buffer, at, size);
    }

    /** Writes a set header, or an array header in RESP2. */
    public void set(long count) {
        if (!ensureCapacity(24)) {
            return;
        }
        header(version == 2 ? '*' : '~', count);
        reserveElements(count);
    }

    /** Writes a push header, or an array header in RESP2. */
    public void push(long count) {
        if (!ensureCapacity(24)) {
            return;
        }
        header(version == 2 ? '*' : '>', count);
    }

    /** Writes an attribute header. RESP3 only. */
    public void attribute(long pairs) {
        if (!ensureCapacity(24)) {
            return;
        }
        header('|', pairs);
    }

    /** Writes an already formatted double, as a bulk string in RESP2. */
    public void dbl(String text) {
        if (version == 2) {
            bulk(text);
        } else {
            raw("," + text + "\r\n");
        }
    }

    /** Writes a boolean, as 1 or 0 in RESP2. */
    public void bool(boolean value) {
        if (version == 2) {
            integer(value ? 1 : 0);
        } else {
            raw(value ? "#t\r\n" : "#f\r\n");
        }
    }

    /** Writes a big number, as a bulk string in RESP2. */
    public void bigNumber(String digits) {
        if (version == 2) {
            bulk(digits);
        } else {
            raw("(" + digits + "\r\n");
        }
    }

    /** Writes a verbatim string, as a bulk string in RESP2. */
    public void verbatim(String format, byte[] text) {
        if (version == 2) {
            bulk(text);
            return;
        }
        if (!ensureCapacity(text.length + 32)) {
            return;
        }
        header('=', text.length + 4L);
        ascii(format);
        buffer[length++] = ':';
        System.arraycopy(text, 0, buffer, length, text.length);
        length += text.length;
        crlf();
    }

    /** Writes bytes that are already encoded as RESP. */
    public void raw(byte[] bytes, int offset, int count) {
        if (!ensureCapacity(count)) {
            return;
        }
        System.arraycopy(bytes, offset, buffer, length, count);
        length += count;
    }

    public void raw(String text) {
        if (!ensureCapacity(text.length())) {
            return;
        }
        ascii(text);
    }

    private void header(char type, long value) {
        buffer[length++] = (byte) type;
        if (value >= 0 && value < 10) {
            buffer[length++] = (byte) ('0' + value);
        } else {
            digits(value);
        }
        crlf();
    }

    private void digits(long value) {
        if (value == Long.MIN_VALUE) {
            ascii("-9223372036854775808");
            return;
        }
        long rest = value;
        if (rest < 0) {
            buffer[length++] = '-';
            rest = -rest;
        }
        int count = 1;
        for (long limit = 10; count < 19 && rest >= limit; limit *= 10) {
            count++;
        }
        for (int at = length + count - 1; at >= length; at--) {
            buffer[at] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        length += count;
    }

    @SuppressWarnings("deprecation") // the only way to copy chars to bytes without allocating
    private void ascii(String text) {
        text.getBytes(0, text.length(), buffer, length);
        length += text.length();
    }

    private void crlf() {
        buffer[length++] = CRLF[0];
        buffer[length++] = CRLF[1];
    }

    private boolean ensureCapacity(int more) {
        return buffer.length - length >= more || tryGrow(more);
    }

    private boolean tryGrow(int more) {
        if (overflowed) {
            return false;
        }
        long needed = (long) length + more;
        int capacity = (int) Math.min(Integer.MAX_VALUE - 8L, Math.max(2L * buffer.length, needed));
        if (memory == null) {
            buffer = Arrays.copyOf(buffer, capacity);
            return true;
        }
        if (needed <= capacity && (capacity <= Memory.SMALL_BYTES || memory.canAllocate(capacity))) {
            try {
                buffer = Arrays.copyOf(buffer, capacity);
                return true;
            } catch (OutOfMemoryError _) {
                overflowed = true;
            }
        }
        overflowed = true;
        validLength = length;
        return false;
    }
}
