package io.clusterjar.engine.command.hyperloglog;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.MurmurHash;
import org.jspecify.annotations.Nullable;

/**
 * A view of a string as a HyperLogLog: a header followed by {@link SparseRegisters} or {@link DenseRegisters}.
 *
 * <pre>
 *   0      4          5        8                    16
 *   | HYLL | encoding | unused | cached cardinality | registers ...
 * </pre>
 *
 * <p>The encoding is 0 for dense and 1 for sparse. The cardinality is little-endian, and its top bit marks it as stale.
 */
final class HyperLogLog {
    static final int HEADER_BYTES = 16;
    static final int REGISTERS = 1 << 14;

    private static final long HASH_SEED = 0xadc83b19L;
    private static final int INDEX_BITS = 14;
    private static final int ENCODING_AT = 4;
    private static final int CARDINALITY_AT = 8;
    private static final byte DENSE = 0;
    private static final byte SPARSE = 1;
    private static final byte[] MAGIC = Bytes.latin1("HYLL");
    /** Number of possible register values. */
    private static final int LEVELS = 64;

    private final StringValue string;

    private HyperLogLog(StringValue string) {
        this.string = string;
    }

    /** Creates an empty, sparse HyperLogLog. */
    static HyperLogLog create() {
        byte[] bytes = new byte[HEADER_BYTES + 2];
        System.arraycopy(MAGIC, 0, bytes, 0, MAGIC.length);
        bytes[ENCODING_AT] = SPARSE;
        SparseRegisters.putEmpty(bytes, HEADER_BYTES);
        return new HyperLogLog(StringValue.raw(bytes));
    }

    /**
     * Returns the HyperLogLog of an entry, or null for a missing key. Throws {@code WRONGTYPE} for any other value. An
     * oversized, chunked string is flattened for reading, so its memory is reserved first.
     */
    static @Nullable HyperLogLog of(Call call, @Nullable KeyEntry entry) {
        StringValue string = Call.cast(entry, StringValue.class);
        if (string == null) {
            return null;
        }
        if (!isValid(string)) {
            throw new CommandError("WRONGTYPE Key is not a valid HyperLogLog string value.");
        }
        if (string.isChunked()) {
            call.reserveMemory(string.lengthBytes());
        }
        return new HyperLogLog(string);
    }

    private static boolean isValid(StringValue string) {
        if (string.isInteger() || string.lengthBytes() < HEADER_BYTES) {
            return false;
        }
        for (int i = 0; i < MAGIC.length; i++) {
            if (string.byteAt(i) != MAGIC[i]) {
                return false;
            }
        }
        int encoding = string.byteAt(ENCODING_AT);
        return encoding == SPARSE || (encoding == DENSE && string.lengthBytes() == DenseRegisters.LENGTH_BYTES);
    }

    /** Returns the error for sparse runs that do not cover exactly all registers. */
    private static CommandError corrupt() {
        return new CommandError("INVALIDOBJ Corrupted HLL object detected");
    }

    StringValue string() {
        return string;
    }

    boolean isSparse() {
        return string.byteAt(ENCODING_AT) == SPARSE;
    }

    /** Converts the string to {@code raw}, as before any in-place modification. */
    void makeRaw() {
        string.growTo(string.lengthBytes());
    }

    /** Converts to the dense encoding. Returns true if it was sparse. */
    boolean toDense() {
        if (!isSparse()) {
            return false;
        }
        string.setRaw(DenseRegisters.of(registers(), string.array()));
        string.array()[ENCODING_AT] = DENSE;
        return true;
    }

    /** Adds an element. Returns true if a register changed. */
    boolean add(Call call, byte[] source, int offset, int length) {
        long hash = MurmurHash.hash64(source, offset, length, HASH_SEED);
        int index = (int) hash & REGISTERS - 1;
        long rest = hash >>> INDEX_BITS | 1L << Long.SIZE - INDEX_BITS;
        return raise(call, index, Long.numberOfTrailingZeros(rest) + 1);
    }

    /** Raises a register to {@code level}. Returns true if it was lower. */
    boolean raise(Call call, int index, int level) {
        if (isSparse()) {
            long limit = call.config().number(ConfigKey.HLL_SPARSE_MAX_BYTES);
            switch (SparseRegisters.raise(string, index, level, limit)) {
                case UNCHANGED -> {
                    return false;
                }
                case RAISED -> {
                    invalidateCache(); // Invalidate now, because a later element can fail on corrupt data.
                    return true;
                }
                case CORRUPT -> throw corrupt();
                case NEEDS_DENSE -> toDense();
            }
        }
        return DenseRegisters.raise(string.array(), index, level);
    }

    /** Sets all registers from {@code max}, which has one byte per register and no value below the current one. */
    void raiseAll(Call call, byte[] max) {
        for (int index = 0; index < max.length; index++) {
            if (!isSparse()) {
                DenseRegisters.set(string.array(), max);
                return;
            }
            if (max[index] > 0) {
                raise(call, index, max[index]);
            }
        }
    }

    /** Returns the registers, one byte each. */
    byte[] registers() {
        byte[] values = new byte[REGISTERS];
        mergeInto(values);
        return values;
    }

    /** Merges the registers into {@code max}, which has one byte per register. */
    void mergeInto(byte[] max) {
        if (!isSparse()) {
            DenseRegisters.mergeInto(max, string.array());
        } else if (!SparseRegisters.mergeInto(max, string)) {
            throw corrupt();
        }
    }

    long estimate() {
        int[] histogram = new int[LEVELS];
        if (!isSparse()) {
            DenseRegisters.count(string.array(), histogram);
        } else if (!SparseRegisters.count(string, histogram)) {
            throw corrupt();
        }
        return CardinalityEstimator.estimate(histogram);
    }

    /** Estimates the cardinality from one byte per register. */
    static long estimate(byte[] registers) {
        int[] histogram = new int[LEVELS];
        for (byte register : registers) {
            histogram[register]++;
        }
        return CardinalityEstimator.estimate(histogram);
    }

    /** Returns the cached cardinality, which is negative if stale. */
    long cachedCardinality() {
        return Bytes.longLe(string.array(), CARDINALITY_AT);
    }

    void setCachedCardinality(long estimate) {
        Bytes.putLongLe(string.growTo(string.lengthBytes()), CARDINALITY_AT, estimate);
    }

    void invalidateCache() {
        string.array()[HEADER_BYTES - 1] |= (byte) 0x80;
    }
}
