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

    /** Returns true while time passes by itself: not in virtual time, nor while a test freezes or advances it. */
    default boolean isTicking() {
        return false;
    }

    /**
     * Returns monotonic time without the stalls of the JVM, for measuring how long a peer has been silent. A reading
     * during a stall can be later than the next one.
     */
    default long runningNs() {
        return monotonicNs();
    }

    /**
     * Returns a clock that never steps. Its wall time starts at the runtime's, and then follows monotonic time. From
     * the first call on, the node must measure its timeouts with that clock, because a step of the wall clock no longer
     * causes a {@linkplain Skippable#onClockShifted shift}.
     */
    default Clock steady() {
        return this;
    }

    /**
     * Returns the clock for heartbeats and failure detection. It is paused while a clock advance skips idle time, and
     * its wall time does not follow {@linkplain Skippable#onClockShifted shifts}. See {@link Skippable}.
     */
    default Clock heartbeat() {
        return this;
    }
}
