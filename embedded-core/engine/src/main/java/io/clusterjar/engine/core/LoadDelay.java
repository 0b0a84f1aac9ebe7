package io.clusterjar.engine.core;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.time.Clock;

/**
 * The time that {@code key-load-delay} adds to one load. Redis sleeps after each key. A node shares its thread with
 * other nodes, so it reads the data first and then stays in the loading state for the sum of those sleeps.
 *
 * <p>A change of the parameter applies to the keys that are still outstanding. Used on the node's thread only.
 */
public final class LoadDelay {
    /** The longest wait before the parameter is read again. */
    private static final long MAX_WAIT_MS = 100;

    private static final double MICROS_PER_MILLI = 1000;
    private static final double NANOS_PER_MICRO = 1000;

    private final Clock clock;
    private final ServerConfig config;
    private final long keys;
    private double outstandingKeys;
    private long updatedNs;

    /** Starts the delay for {@code keys} keys or AOF commands. */
    public LoadDelay(NodeEnvironment env, long keys) {
        this.clock = env.clock();
        this.config = env.config();
        this.keys = keys;
        outstandingKeys = keys;
        updatedNs = clock.monotonicNs();
    }

    /** Returns the total delay for {@code keys} keys, rounded down. */
    public static long totalMs(ServerConfig config, double keys) {
        return (long) (keys * microsPerKey(config) / MICROS_PER_MILLI);
    }

    /** A negative value -n means one microsecond for every n keys. */
    private static double microsPerKey(ServerConfig config) {
        long value = config.number(ConfigKey.KEY_LOAD_DELAY);
        return value < 0 ? 1.0 / -value : value;
    }

    /** Returns how long to wait before calling this method again, or 0 if the delay is over. */
    public long nextWaitMs() {
        long nowNs = clock.monotonicNs();
        double microsPerKey = microsPerKey(config);
        outstandingKeys = microsPerKey == 0
                ? 0
                : Math.max(0, outstandingKeys - (nowNs - updatedNs) / NANOS_PER_MICRO / microsPerKey);
        updatedNs = nowNs;
        return Math.min(MAX_WAIT_MS, totalMs(config, outstandingKeys));
    }

    /** Returns the share of {@code totalBytes} that {@code INFO} reports as loaded. */
    public long loadedBytes(long totalBytes) {
        return keys == 0 ? totalBytes : (long) (totalBytes * (1 - outstandingKeys / keys));
    }
}
