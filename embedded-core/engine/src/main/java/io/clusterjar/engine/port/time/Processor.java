package io.clusterjar.engine.port.time;

/**
 * The CPU of a node, for computations such as scripts that run in slices over many event-loop iterations. A node's
 * {@link Clock} cannot measure them, because a test can freeze it, advance it or speed it up. Used on the node's
 * thread.
 */
public interface Processor {
    /** Returns false in virtual time, where {@link #realNs()} is constant and callers count their work instead. */
    boolean isRealTime();

    /** Returns the machine's monotonic time in nanoseconds, or 0 in virtual time. */
    long realNs();

    /** Sets whether a clock that was sped up is limited to real time. The limit ends when the node pauses or stops. */
    void limitClockSpeed(boolean limited);

    /**
     * Schedules the next slice of a computation. It runs in the next event-loop iteration, even if the clock is frozen.
     * While a test advances the clock, and in virtual time, it runs after {@code delayMs} of the node's time instead.
     */
    Timers.Timer nextSlice(long delayMs, Runnable slice);
}
