package io.clusterjar.engine.command;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.store.StringValue;
import org.jspecify.annotations.Nullable;

/** Length and memory checks for commands that grow strings. */
public final class StringLimits {
    /** The JVM's maximum array length. */
    private static final long ARRAY_MAX_BYTES = Integer.MAX_VALUE - 64;

    private StringLimits() {}

    /**
     * Returns {@code proto-max-bulk-len}, capped at the array limit. Commands from the master or the AOF are subject to
     * the cap only.
     */
    public static long maxLengthBytes(Call call) {
        long limit = call.config().number(ConfigKey.PROTO_MAX_BULK_LEN);
        return call.mustObey() ? ARRAY_MAX_BYTES : Math.min(limit, ARRAY_MAX_BYTES);
    }

    /**
     * Reserves the memory to write {@code count} bytes into a string (null if missing) of final length
     * {@code lengthBytes}.
     */
    public static void reserveMemory(Call call, @Nullable StringValue value, long lengthBytes, int count) {
        long bytes = StringValue.bytesNeededToGrow(value, lengthBytes, count);
        if (bytes > 0) {
            call.reserveMemory(bytes);
        }
    }
}
