package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.store.ModuleTypes;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.Numbers;
import java.util.Arrays;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads RDB primitives from a {@link ByteSource} and computes their checksum. A declared length is checked against the
 * remaining input and claimed before memory is allocated for it. Malformed or truncated input throws
 * {@link CorruptRdbException}.
 */
public final class RdbInput {
    private static final int BUFFER_BYTES = 64 * 1024;
    /** Longer than any encoded number. */
    private static final int MIN_BUFFER_BYTES = 16;

    private static final int MAX_STRING_BYTES = Integer.MAX_VALUE - 16;

    private static final ByteSource EMPTY_SOURCE = ByteSource.of(Bytes.EMPTY);

    private final ByteSource source;
    private final long lengthBytes;
    private final LongConsumer claim;
    private final byte[] buffer;
    private long base; // offset of buffer[0] in the source
    private int at;
    private int end;
    private int checksummed; // bytes of the buffer that are in the checksum
    private long crc;
    private @Nullable RdbSink copy;
    private RdbDialect dialect = RdbDialect.REDIS_7_2;
    private ModuleTypes moduleTypes = ModuleTypes.NONE;

    /**
     * Reads a source, which must be at its start.
     *
     * @param claim receives the size of each allocation in advance, and throws if there is not enough memory
     */
    public RdbInput(ByteSource source, LongConsumer claim) {
        this.source = source;
        this.claim = claim;
        this.lengthBytes = source.lengthBytes();
        this.buffer = new byte[Math.clamp(lengthBytes, MIN_BUFFER_BYTES, BUFFER_BYTES)];
    }

    /** Reads the first {@code lengthBytes} of an array without copying it. */
    RdbInput(byte[] bytes, int lengthBytes, LongConsumer claim) {
        this.source = EMPTY_SOURCE;
        this.claim = claim;
        this.lengthBytes = lengthBytes;
        this.buffer = bytes;
        this.end = lengthBytes;
    }

    /** Returns the dialect that defines the type bytes. A type that it lacks must be refused. */
    RdbDialect dialect() {
        return dialect;
    }

    public void dialect(RdbDialect newDialect) {
        dialect = newDialect;
    }

    /** Returns the module types that can be read. */
    ModuleTypes moduleTypes() {
        return moduleTypes;
    }

    public void moduleTypes(ModuleTypes types) {
        moduleTypes = types;
    }

    /** Throws unless there is enough memory for an allocation. */
    void claim(long bytes) {
        claim.accept(bytes);
    }

    /** Returns the source offset of the next byte. */
    long offset() {
        return base + at;
    }

    /** Returns the bytes that are buffered but not yet consumed. */
    byte[] unconsumed() {
        return Arrays.copyOfRange(buffer, at, end);
    }

    /** Returns the checksum of all bytes consumed so far. */
    long crc() {
        onConsumed(buffer, checksummed, at - checksummed);
        checksummed = at;
        return crc;
    }

    private void onConsumed(byte[] bytes, int offset, int length) {
        crc = Crc64.update(crc, bytes, offset, length);
        if (copy != null) {
            copy.write(bytes, offset, length);
        }
    }

    /** Passes the bytes that {@code reader} consumes to a sink. */
    void copy(Runnable reader, RdbSink sink) {
        crc();
        copy = sink;
        try {
            reader.run();
            crc();
        } finally {
            copy = null;
        }
    }

    /** Continues at a later offset without reading the bytes in between, so the checksum lacks them. */
    void seek(long offset) {
        if (offset > base + end) {
            source.skip(offset - base - end);
            base = offset;
            end = 0;
        }
        at = (int) (offset - base);
        checksummed = at;
    }

    CorruptRdbException corrupt(String reason) {
        return new CorruptRdbException(reason, offset());
    }

    /** Limits a declared count to the number of items of at least {@code bytes} that fit the remaining input. */
    long clampCount(long count, int bytes) {
        long max = (lengthBytes - offset()) / bytes;
        return count < 0 ? max : Math.min(count, max);
    }

    /** Throws unless the input has {@code count} more bytes. */
    void checkRemaining(long count) {
        if (count > lengthBytes - offset()) {
            throw new CorruptRdbException("unexpected end of RDB", lengthBytes);
        }
    }

    /** Ensures that {@code count} bytes are buffered. They must fit the buffer. */
    private void ensureBuffered(int count) {
        if (count <= end - at) {
            return;
        }
        checkRemaining(count);
        crc();
        System.arraycopy(buffer, at, buffer, 0, end - at);
        base += at;
        end -= at;
        at = 0;
        checksummed = 0;
        while (end < count) {
            int more = readSome(buffer, end, (int) Math.min(buffer.length - end, lengthBytes - base - end));
            claim.accept(more); // for the values that will be built from them
            end += more;
        }
    }

    private int readSome(byte[] into, int offset, int length) {
        int count = source.read(into, offset, length);
        if (count <= 0) { // the source is shorter than its declared length
            throw new CorruptRdbException("unexpected end of RDB", base + end);
        }
        return count;
    }

    public int raw() {
        ensureBuffered(1);
        return buffer[at++] & 0xff;
    }

    public byte[] raw(int count) {
        checkRemaining(count);
        int buffered = Math.min(count, end - at);
        if (buffered < count || count > Memory.SMALL_BYTES) {
            claim.accept(count);
        }
        byte[] bytes = new byte[count];
        System.arraycopy(buffer, at, bytes, 0, buffered);
        at += buffered;
        if (buffered < count) {
            crc();
            base += end;
            at = 0;
            end = 0;
            checksummed = 0;
            for (int have = buffered; have < count; ) {
                int more = readSome(bytes, have, count - have);
                onConsumed(bytes, have, more);
                base += more;
                have += more;
            }
        }
        return bytes;
    }

    void skip(long count) {
        checkRemaining(count);
        for (long left = count; left > 0; ) {
            ensureBuffered(1);
            int part = (int) Math.min(left, end - at);
            at += part;
            left -= part;
        }
    }

    /** Returns a byte without consuming it. */
    int peek(int ahead) {
        ensureBuffered(ahead + 1);
        return buffer[at + ahead] & 0xff;
    }

    /** Returns true if the next string has a 32-bit length above {@code bytes}, which must be at least 2 MB. */
    boolean hasStringAbove(int bytes) {
        int ahead = peek(0) == RdbFormat.LZF_STRING && peek(1) == 0x80 ? 2 + Integer.BYTES : 0;
        if (peek(ahead) != 0x80) {
            return false;
        }
        ensureBuffered(ahead + 1 + Integer.BYTES);
        return Bytes.intBe(buffer, at + ahead + 1) > bytes;
    }

    /** Skips a string without decompressing it, and returns its length. */
    int skipString() {
        boolean compressed = peek(0) == RdbFormat.LZF_STRING;
        if (!compressed && peek(0) >> 6 == 3) {
            return string().length;
        }
        skip(compressed ? 1 : 0);
        int storedBytes = count();
        int plainBytes = compressed ? count() : storedBytes;
        skip(storedBytes);
        return plainBytes;
    }

    int intLe() {
        ensureBuffered(4);
        at += 4;
        return Bytes.intLe(buffer, at - 4);
    }

    long longLe() {
        ensureBuffered(8);
        at += 8;
        return Bytes.longLe(buffer, at - 8);
    }

    double doubleLe() {
        return Double.longBitsToDouble(longLe());
    }

    /** Reads a double in text form. The length bytes 253 to 255 encode NaN and the infinities. */
    double doubleText() {
        int length = raw();
        switch (length) {
            case 253:
                return Double.NaN;
            case 254:
                return Double.POSITIVE_INFINITY;
            case 255:
                return Double.NEGATIVE_INFINITY;
            default:
                byte[] text = raw(length);
                try {
                    return Numbers.parseDouble(text, 0, length);
                } catch (InvalidNumberException none) {
                    return Double.NaN;
                }
        }
    }

    /** Reads an unsigned 64-bit length. */
    long length() {
        long before = offset();
        int first = raw();
        if (first >> 6 == 3) {
            throw new CorruptRdbException("expected a length, found a string encoding", before);
        }
        return length(first);
    }

    /** Reads a length that must fit an int. */
    int count() {
        long before = offset();
        long value = length();
        if (value < 0 || value > MAX_STRING_BYTES) {
            throw new CorruptRdbException("count " + Long.toUnsignedString(value) + " is too large", before);
        }
        return (int) value;
    }

    private long length(int first) {
        switch (first >> 6) {
            case 0:
                return first & 0x3f;
            case 1:
                return (first & 0x3fL) << 8 | raw();
            default:
                if (first == 0x80) {
                    ensureBuffered(4);
                    at += 4;
                    return Bytes.intBe(buffer, at - 4) & 0xffffffffL;
                }
                if (first == 0x81) {
                    ensureBuffered(8);
                    at += 8;
                    return Bytes.longBe(buffer, at - 8);
                }
                throw new CorruptRdbException("unknown length encoding " + first, offset() - 1);
        }
    }

    /** Reads a string in any encoding. */
    byte[] string() {
        long before = offset();
        int first = raw();
        if (first >> 6 != 3) {
            long length = length(first);
            if (length < 0 || length > MAX_STRING_BYTES) {
                throw new CorruptRdbException(
                        "string of " + Long.toUnsignedString(length) + " bytes is too long", before);
            }
            return raw((int) length);
        }
        return switch (first & 0x3f) {
            case RdbFormat.ENCODED_INT8 -> Bytes.decimal((byte) raw());
            case RdbFormat.ENCODED_INT16 -> {
                ensureBuffered(2);
                at += 2;
                yield Bytes.decimal((short) Bytes.shortLe(buffer, at - 2));
            }
            case RdbFormat.ENCODED_INT32 -> Bytes.decimal(intLe());
            case RdbFormat.ENCODED_LZF -> compressed(before);
            default -> throw new CorruptRdbException("unknown string encoding " + first, before);
        };
    }

    private byte[] compressed(long before) {
        int compressedBytes = count();
        int plainBytes = count();
        checkRemaining(compressedBytes);
        if (!Lzf.isPlausible(compressedBytes, plainBytes)) {
            throw new CorruptRdbException(
                    "compressed string has an invalid length of " + plainBytes + " bytes", before);
        }
        byte[] from = buffer;
        int start = 0;
        if (compressedBytes <= buffer.length) {
            ensureBuffered(compressedBytes);
            start = at;
            at += compressedBytes;
        } else {
            from = raw(compressedBytes);
        }
        claim.accept(plainBytes);
        byte[] plain = new byte[plainBytes];
        if (!Lzf.decompress(from, start, compressedBytes, plain)) {
            throw new CorruptRdbException("corrupt compressed string", before);
        }
        return plain;
    }
}
