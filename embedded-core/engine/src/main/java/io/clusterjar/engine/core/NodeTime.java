package io.clusterjar.engine.core;

import io.clusterjar.engine.port.time.Clock;

/** The cached wall time of one node. It is read once per batch, so all requests of a batch see the same time. */
final class NodeTime {
    private static final long UNKNOWN = Long.MIN_VALUE;

    private final Clock clock;
    private long nowMs;
    /** The frozen time of the running transaction or script, set on first use. */
    private long unitUs = UNKNOWN;
    /** The value last returned by {@link #unitUs()}. */
    private long lastUnitUs = UNKNOWN;

    private long lastUnitAtMs = UNKNOWN;

    NodeTime(Clock clock) {
        this.clock = clock;
        update();
    }

    void update() {
        nowMs = clock.nowMs();
    }

    /** Restores the frozen time of a resumed command. */
    void set(long wallMs, long wallUs) {
        nowMs = wallMs;
        unitUs = wallUs;
    }

    /** Clears the frozen time when a transaction or script starts or must see the current time. */
    void beginUnit() {
        unitUs = UNKNOWN;
    }

    /**
     * Returns the frozen time of the running transaction or script, normally within the cached millisecond. The values
     * are strictly increasing even on a frozen clock, because scripts derive unique names from them.
     */
    long unitUs() {
        if (unitUs == UNKNOWN) {
            long baseUs = nowMs * 1000;
            long us = Math.max(baseUs, Math.min(clock.nowUs(), baseUs + 999));
            boolean wasSetBack = nowMs < lastUnitAtMs;
            unitUs = wasSetBack ? us : Math.max(us, lastUnitUs + 1);
            lastUnitUs = unitUs;
            lastUnitAtMs = nowMs;
        }
        return unitUs;
    }

    /** Moves the time that {@code TIME} reports to the present. The time by which keys expire does not change. */
    void refreshUnit() {
        unitUs = Math.max(clock.nowUs(), unitUs());
        lastUnitUs = unitUs;
    }

    long nowMs() {
        return nowMs;
    }

    long monotonicMs() {
        return clock.monotonicNs() / 1_000_000;
    }

    /**
     * Returns the latest deadline in {@link #monotonicMs} that has passed. A deadline is rounded down, so on a ticking
     * clock it passes only at the end of its millisecond, as in Redis. Otherwise it passes at the start, so that an
     * advance by exactly the timeout ends a wait.
     */
    long passedMs() {
        long monotonicMs = monotonicMs();
        return clock.isTicking() ? Math.max(0, monotonicMs - 1) : monotonicMs;
    }

    /** Returns the delay of a timer that checks a deadline, or 0 if the deadline has passed. */
    long delayUntilMs(long deadlineMs) {
        return deadlineMs <= passedMs() ? 0 : Math.max(1, deadlineMs - monotonicMs());
    }
}
