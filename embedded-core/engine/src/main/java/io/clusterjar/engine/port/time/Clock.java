package io.clusterjar.engine.port.time;

/**
 * A node's clock, read on the node's thread. A test can skew the wall time or make it jump. Monotonic time never
 * decreases.
 */
public interface Clock {
    /** Returns the node's wall time in milliseconds since the epoch. */
    long nowMs();

    /** Returns the node's wall time in microseconds since the epoch. */
    long nowUs();

    /** Returns monotonic nanoseconds from an arbitrary origin, for measuring durations. */
    long monotonicNs();

    /**
     * Returns the clock for heartbeats and failure detection. It equals this clock minus {@link #skippedMs}, so it
     * is paused while a clock advance skips idle time. See {@link Skippable}.
     */
    default Clock heartbeat() {
        return this;
    }

    /** Returns how far this clock is ahead of {@link #heartbeat}. Adding it converts a recent heartbeat timestamp. */
    default long skippedMs() {
        return 0;
    }
}
