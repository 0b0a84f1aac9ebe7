package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The payload format of {@code DUMP} and {@code RESTORE}: the type and value as in an RDB, the RDB version (2 bytes,
 * LE), and a CRC64 of all preceding bytes (8 bytes, LE).
 */
public final class DumpPayload {
    /** The version and the checksum. */
    static final int FOOTER_BYTES = 10;

    private DumpPayload() {}

    /** Encodes a value with compression and no memory limit. */
    public static byte[] encode(RdbDialect dialect, Value value) {
        return encode(dialect, value, true, bytes -> true);
    }

    /**
     * Encodes a value. Each large allocation needs the approval of {@code canAllocate}.
     *
     * @throws java.io.UncheckedIOException if there is not enough memory
     */
    public static byte[] encode(RdbDialect dialect, Value value, boolean compress, LongPredicate canAllocate) {
        RdbOutput out = new RdbOutput(null, compress, canAllocate);
        out.value(value, dialect);
        end(out, dialect);
        return out.toBytes();
    }

    /** Appends the footer. */
    static void end(RdbOutput out, RdbDialect dialect) {
        out.shortLe(dialect.version());
        out.longLe(out.crc());
    }

    /** Returns true if the version is at most the dialect's and the checksum matches. Call it before decoding. */
    public static boolean verify(RdbDialect dialect, byte[] payload) {
        if (payload.length < FOOTER_BYTES) {
            return false;
        }
        int footer = payload.length - FOOTER_BYTES;
        if (Bytes.shortLe(payload, footer) > dialect.version()) {
            return false;
        }
        return Bytes.longLe(payload, footer + 2) == Crc64.update(0, payload, 0, footer + 2);
    }

    /** Decodes a verified payload without a memory limit. */
    public static @Nullable Value decode(byte[] payload, EncodingLimits limits) {
        return decode(payload, limits, bytes -> {});
    }

    /**
     * Decodes a verified payload.
     *
     * @param claim receives the size of each allocation in advance, and may throw to abort decoding
     * @return the value, or null for an empty collection, which cannot be stored
     * @throws CorruptRdbException if the value is malformed or unsupported
     */
    public static @Nullable Value decode(byte[] payload, EncodingLimits limits, LongConsumer claim) {
        RdbInput in = new RdbInput(payload, payload.length - FOOTER_BYTES, claim);
        return RdbValueReader.read(in, in.raw(), limits);
    }
}
