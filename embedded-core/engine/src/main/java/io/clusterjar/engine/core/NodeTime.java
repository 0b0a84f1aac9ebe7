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
}
