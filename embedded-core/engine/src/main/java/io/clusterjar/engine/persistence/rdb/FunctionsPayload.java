package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.profile.RdbDialect;
import java.util.Collection;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/**
 * The payload format of {@code FUNCTION DUMP} and {@code FUNCTION RESTORE}: libraries as in an RDB, followed by the
 * footer of a {@link DumpPayload}.
 */
public final class FunctionsPayload {
    private FunctionsPayload() {}

    /** Encodes library sources. Each large allocation needs the approval of {@code canAllocate}. */
    public static byte[] encode(
            RdbDialect dialect, Collection<byte[]> sources, boolean compress, LongPredicate canAllocate) {
        RdbOutput out = new RdbOutput(null, compress, canAllocate);
        for (byte[] source : sources) {
            out.raw(RdbFormat.OPCODE_FUNCTION2);
            out.string(source);
        }
        DumpPayload.end(out, dialect);
        return out.toBytes();
    }

    /**
     * Passes each source of a verified payload to {@code consumer}.
     *
     * @param claim as in {@link DumpPayload#decode}
     * @throws IllegalArgumentException with Redis' error message if the payload contains anything else
     */
    public static void decode(byte[] payload, LongConsumer claim, Consumer<byte[]> consumer) {
        RdbInput in = new RdbInput(payload, payload.length, claim); // an overlong source may extend into the footer
        while (in.offset() < payload.length - DumpPayload.FOOTER_BYTES) {
            switch (in.raw()) {
                case RdbFormat.OPCODE_FUNCTION2 -> consumer.accept(source(in));
                case RdbFormat.OPCODE_FUNCTION_PRE_GA ->
                    throw new IllegalArgumentException("Pre-GA function format not supported");
                default -> throw new IllegalArgumentException("given type is not a function");
            }
        }
    }

    private static byte[] source(RdbInput in) {
        try {
            return in.string();
        } catch (CorruptRdbException e) {
            throw new IllegalArgumentException("Failed loading library payload", e);
        }
    }
}
