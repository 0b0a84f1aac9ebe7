package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.profile.PersistenceFeature;
import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.ModuleTypes;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.ChunkedBuffer;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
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

    private static final int FIRST_FOREIGN_TYPE = 22;

    private DumpPayload() {}

    /** Encodes a value with compression and no memory limit. */
    public static byte[] encode(RdbDialect dialect, Value value) {
        return encode(dialect, value, true, _ -> true);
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

    /** Returns the payload of {@code head} and the next {@code count} bytes of the input, without a second copy. */
    static byte[] wrap(byte[] head, RdbInput in, long count) {
        long lengthBytes = head.length + count + FOOTER_BYTES;
        if (lengthBytes > Disk.MAX_ARRAY_BYTES) {
            throw ChunkedBuffer.outOfMemory();
        }
        in.claim(lengthBytes);
        ByteBuffer payload = ByteBuffer.allocate((int) lengthBytes).order(ByteOrder.LITTLE_ENDIAN);
        payload.put(head);
        in.copy(() -> in.skip(count), payload::put);
        payload.putShort((short) in.dialect().version());
        return payload.putLong(Crc64.update(0, payload.array(), 0, payload.position()))
                .array();
    }

    /** Appends the footer. */
    static void end(RdbOutput out, RdbDialect dialect) {
        out.shortLe(dialect.version());
        out.longLe(out.crc());
    }

    /** Returns true if the node accepts the version and the checksum matches. Call it before decoding. */
    public static boolean verify(RdbCompatibility reader, byte[] payload) {
        return verify(reader, payload, false);
    }

    /**
     * Like {@link #verify(RdbCompatibility, byte[])}.
     *
     * @param replayed true if the payload is from a master or an AOF, and may therefore be as new as a file
     */
    public static boolean verify(RdbCompatibility reader, byte[] payload, boolean replayed) {
        return payload.length >= FOOTER_BYTES
                && (reader.acceptsPayload(version(payload)) || (replayed && reader.isLater(version(payload))))
                && (hasValidChecksum(payload)
                        || (reader.profile().has(PersistenceFeature.OPTIONAL_PAYLOAD_CHECKSUM)
                                && hasNoChecksum(payload)));
    }

    /** Returns true if a verified payload of a foreign version has a type byte that the reader uses for another format. */
    public static boolean hasForeignType(RdbCompatibility reader, byte[] payload) {
        return reader.isForeign(version(payload)) && payload[0] == FIRST_FOREIGN_TYPE;
    }

    private static int version(byte[] payload) {
        return Bytes.shortLe(payload, payload.length - FOOTER_BYTES);
    }

    private static boolean hasNoChecksum(byte[] payload) {
        return Bytes.longLe(payload, payload.length - RdbFormat.CHECKSUM_BYTES) == 0;
    }

    private static boolean hasValidChecksum(byte[] payload) {
        int at = payload.length - RdbFormat.CHECKSUM_BYTES;
        return Bytes.longLe(payload, at) == Crc64.update(0, payload, 0, at);
    }

    /** Decodes a verified payload in the dialect of its footer, without a memory limit. */
    public static @Nullable Value decode(byte[] payload, EncodingLimits limits) {
        int version = payload.length < FOOTER_BYTES ? 0 : version(payload);
        return decode(RdbDialect.ofVersion(version), ModuleTypes.NONE, payload, limits, _ -> {});
    }

    /**
     * Decodes a verified payload.
     *
     * @param claim receives the size of each allocation in advance, and may throw to abort decoding
     * @return the value, or null for an empty collection, which cannot be stored
     * @throws CorruptRdbException if the value is malformed or unsupported
     */
    public static @Nullable Value decode(
            RdbCompatibility reader, byte[] payload, EncodingLimits limits, LongConsumer claim) {
        return decode(reader.valueDialect(version(payload)), reader.moduleTypes(), payload, limits, claim);
    }

    static @Nullable Value decode(
            RdbDialect dialect, ModuleTypes moduleTypes, byte[] payload, EncodingLimits limits, LongConsumer claim) {
        RdbInput in = new RdbInput(payload, payload.length - FOOTER_BYTES, claim);
        in.dialect(dialect);
        in.moduleTypes(moduleTypes);
        return RdbValueReader.read(in, in.raw(), limits);
    }
}
