package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.store.RdbEncoder;
import io.clusterjar.engine.store.TypeOps;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.ChunkedBuffer;
import io.clusterjar.engine.util.Numbers;
import java.util.Arrays;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Writes RDB primitives and computes their checksum. Output goes to a sink in chunks, or accumulates in memory if there
 * is no sink.
 */
public final class RdbOutput implements RdbEncoder {
    private static final int INITIAL_BYTES = 256;
    private static final int CHUNK_BYTES = 16 * 1024;
    private static final int COMPRESS_ABOVE_BYTES = 20;
    private static final int MIN_SAVING_BYTES = 4;
    private static final int LONGEST_ENCODED_INTEGER = 11;

    private final @Nullable RdbSink sink;
    private boolean compress;
    private final LongPredicate canAllocate;
    private @Nullable Lzf lzf;
    private byte[] buffer = new byte[INITIAL_BYTES];
    /** The reused output of the compression of short strings. */
    private byte[] compressed = Bytes.EMPTY;

    private int length;
    private int checksummed;
    private long crc;
    private long sent;

    /**
     * Creates an output.
     *
     * @param canAllocate approves large allocations. If it refuses, a string is written uncompressed, and growing the
     *     buffer of an output without a sink throws {@link java.io.UncheckedIOException}
     */
    public RdbOutput(@Nullable RdbSink sink, boolean compress, LongPredicate canAllocate) {
        this.canAllocate = canAllocate;
        this.sink = sink;
        this.compress = compress;
    }

    void compress(boolean on) {
        compress = on;
    }

    /** Writes the type byte and the body of a value. */
    public void value(Value value, RdbDialect dialect) {
        TypeOps<Value> ops = TypeOps.of(value);
        raw(ops.rdbType(value, dialect));
        ops.writeRdb(value, dialect, this);
    }

    @Override
    public void raw(int value) {
        reserve(1);
        buffer[length++] = (byte) value;
    }

    @Override
    public void raw(byte[] bytes, int offset, int count) {
        if (sink != null && count >= CHUNK_BYTES) {
            flush();
            crc = Crc64.update(crc, bytes, offset, count);
            sink.write(bytes, offset, count);
            sent += count;
            return;
        }
        reserve(count);
        System.arraycopy(bytes, offset, buffer, length, count);
        length += count;
    }

    void shortLe(int value) {
        reserve(2);
        Bytes.putShortLe(buffer, length, value);
        length += 2;
    }

    void intLe(int value) {
        reserve(4);
        Bytes.putIntLe(buffer, length, value);
        length += 4;
    }

    @Override
    public void longLe(long value) {
        reserve(8);
        Bytes.putLongLe(buffer, length, value);
        length += 8;
    }

    @Override
    public void length(long value) {
        reserve(9);
        if (value >= 0 && value < 1 << 6) {
            buffer[length++] = (byte) value;
        } else if (value >= 0 && value < 1 << 14) {
            buffer[length++] = (byte) (0x40 | value >> 8);
            buffer[length++] = (byte) value;
        } else if (value >= 0 && value <= 0xffffffffL) {
            buffer[length++] = (byte) 0x80;
            Bytes.putIntBe(buffer, length, (int) value);
            length += 4;
        } else {
            buffer[length++] = (byte) 0x81;
            Bytes.putLongBe(buffer, length, value);
            length += 8;
        }
    }

    @Override
    public void string(byte[] bytes, int offset, int count) {
        if (count <= LONGEST_ENCODED_INTEGER && Numbers.isLong(bytes, offset, count)) {
            long value = Numbers.parseLong(bytes, offset, count);
            if (value == (int) value) {
                integer((int) value);
                return;
            }
        }
        if (compress && count > COMPRESS_ABOVE_BYTES && tryCompress(bytes, offset, count)) {
            return;
        }
        length(count);
        raw(bytes, offset, count);
    }

    @Override
    public boolean canAllocate(long bytes) {
        return canAllocate.test(bytes);
    }

    private void integer(int value) {
        if (value == (byte) value) {
            raw(0xc0 | RdbFormat.ENCODED_INT8);
            raw(value);
        } else if (value == (short) value) {
            raw(0xc0 | RdbFormat.ENCODED_INT16);
            shortLe(value);
        } else {
            raw(0xc0 | RdbFormat.ENCODED_INT32);
            intLe(value);
        }
    }

    private boolean tryCompress(byte[] bytes, int offset, int count) {
        if (lzf == null) {
            lzf = new Lzf();
        }
        if (count > Memory.SMALL_BYTES && !canAllocate.test(count)) {
            return false;
        }
        int limit = count - MIN_SAVING_BYTES;
        byte[] out = count <= compressed.length ? compressed : new byte[count];
        if (count <= CHUNK_BYTES) {
            compressed = out;
        }
        int size = lzf.compress(bytes, offset, count, out, limit);
        if (size == 0) {
            return false;
        }
        raw(0xc0 | RdbFormat.ENCODED_LZF);
        length(size);
        length(count);
        raw(out, 0, size);
        return true;
    }

    /** Returns the checksum of all bytes written so far. */
    long crc() {
        crc = Crc64.update(crc, buffer, checksummed, length - checksummed);
        checksummed = length;
        return crc;
    }

    long lengthBytes() {
        return sent + length;
    }

    public void flush() {
        if (sink != null && length > 0) {
            crc();
            sink.write(buffer, 0, length);
            sent += length;
            length = 0;
            checksummed = 0;
        }
    }

    /** Discards the output, and releases the buffer if it is large. Only without a sink. */
    void reset() {
        if (buffer.length > CHUNK_BYTES) {
            buffer = new byte[INITIAL_BYTES];
        }
        length = 0;
        checksummed = 0;
        crc = 0;
    }

    /** Returns the array that starts with the output, valid until the next write. Only without a sink. */
    byte[] buffer() {
        return buffer;
    }

    /** Returns a copy of the output. Only without a sink. */
    byte[] toBytes() {
        return resized(length);
    }

    private byte[] resized(int bytes) {
        if (sink == null && bytes > Memory.SMALL_BYTES && !canAllocate.test(bytes)) {
            throw ChunkedBuffer.outOfMemory();
        }
        return Arrays.copyOf(buffer, bytes);
    }

    private void reserve(int count) {
        if (sink == null && (long) length + count > Disk.MAX_ARRAY_BYTES) {
            throw ChunkedBuffer.outOfMemory();
        }
        if (sink != null && length + count > CHUNK_BYTES) {
            flush();
        }
        if (length + count > buffer.length) {
            int capacity = sink != null ? CHUNK_BYTES : (int) Math.min(Disk.MAX_ARRAY_BYTES, 2L * buffer.length);
            buffer = resized(Math.max(capacity, length + count));
        }
    }
}
