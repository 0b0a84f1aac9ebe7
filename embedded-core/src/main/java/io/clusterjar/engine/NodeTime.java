package io.clusterjar.engine;

import io.clusterjar.time.Clock;

/**
 * The time as the engine of one node reads it: the wall clock once for each batch of requests, so that all of them live
 * in one moment.
 */
final class NodeTime {
    private static final long UNKNOWN = Long.MIN_VALUE;

    private final Clock clock;
    private long nowMs;
    /** What the transaction or script that runs takes for the time, in microseconds, once it has asked. */
    private long unitUs = UNKNOWN;
    /** What the last one was told, and in which millisecond. */
    private long toldUs = UNKNOWN;

    private long toldAtMs = UNKNOWN;

    NodeTime(Clock clock) {
        this.clock = clock;
        read();
    }

    /** Looks at the wall clock. */
    void read() {
        nowMs = clock.nowMs();
    }

    /** Goes back to what was read before: for a command that goes on, whose time stands still. */
    void set(long wallMs, long wallUs) {
        nowMs = wallMs;
        unitUs = wallUs;
    }

    /** A transaction or a script begins, or goes on and sees that time has passed. */
    void beginUnit() {
        unitUs = UNKNOWN;
    }

    /**
     * Wall time in microseconds for the transaction or script that runs, within the millisecond that it lives in. No two
     * are told the same, even where the clock stands, for scripts make names of it that must not come again.
     */
    long unitUs() {
        if (unitUs == UNKNOWN) {
            long momentUs = nowMs * 1000;
            long us = Math.max(momentUs, Math.min(clock.nowUs(), momentUs + 999));
            boolean wasSetBack = nowMs < toldAtMs;
            unitUs = wasSetBack ? us : Math.max(us, toldUs + 1);
            toldUs = unitUs;
            toldAtMs = nowMs;
        }
        return unitUs;
    }

    /** Moves the time that {@code TIME} reports to the present. The time by which keys expire does not change. */
    void refreshUnit() {
        unitUs = Math.max(clock.nowUs(), unitUs());
        toldUs = unitUs;
    }

    /** Wall time in milliseconds as read last. */
    long nowMs() {
        return nowMs;
    }

    /** Monotonic time in milliseconds, as it is now. */
    long monotonicMs() {
        return clock.monotonicNs() / 1_000_000;
    }
}
