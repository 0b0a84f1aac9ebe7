package io.clusterjar.runtime;

import io.clusterjar.engine.port.time.Clock;
import io.clusterjar.engine.port.time.TimeLimits;
import java.time.Duration;

/**
 * A node's clock: the runtime's base time with drift and skew. The node reads it on its loop; any thread may change it.
 *
 * <p>Monotonic time and timers drift but never jump. Wall time is monotonic time plus the skew and the drift
 * accumulated before this incarnation.
 */
public final class SkewedClock implements Clock {
    private static final double PPM = 1e-6;
    private static final double MAX_RATE = 1000;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final NodeHost host;
    private final ClusterTime time;
    private final EventLoop loop;
    private final Clock heartbeat = new HeartbeatClock();
    private long skippedMs;
    private long anchorBaseNs;
    private long anchorLocalNs;
    private double rate = 1;
    private long skewNs;
    /** Drift that applies to wall time only. */
    private long inheritedDriftNs;
    /** Time slept in this iteration, which has already passed for this node. */
    private long aheadNs;
    /** The reading at the start of the last sleep. The clock never returns less. */
    private long floorNs = Long.MIN_VALUE;

    SkewedClock(NodeHost host, EventLoop loop, ClusterTime time) {
        this.host = host;
        this.loop = loop;
        this.time = time;
        this.skippedMs = time.skippedNs() / NANOS_PER_MILLI; // nodes compare heartbeat timestamps
    }

    /** Returns the wall time of the current iteration. */
    @Override
    public long nowMs() {
        return Math.floorDiv(time.epochNs() + iterationNs() + inheritedDriftNs + skewNs, 1_000_000L);
    }

    @Override
    public long nowUs() {
        return Math.floorDiv(time.epochNs() + monotonicNs() + inheritedDriftNs + skewNs, 1_000L);
    }

    @Override
    public long monotonicNs() {
        return readingAt(Math.max(loop.baseNs(), time.nowNs()));
    }

    @Override
    public Clock heartbeat() {
        return heartbeat;
    }

    @Override
    public long skippedMs() {
        return skippedMs;
    }

    /** Excludes a skip of base time from heartbeat time, and returns its length on this clock in milliseconds. */
    long beforeSkip(long durationNs) {
        long durationMs = wholeMs(durationNs);
        skippedMs += durationMs;
        return durationMs;
    }

    /** Converts a duration in base time to this clock, rounding down so that heartbeat time never decreases. */
    long wholeMs(long durationNs) {
        return (rate == 1 ? durationNs : (long) (durationNs * rate)) / NANOS_PER_MILLI;
    }

    double rate() {
        return rate;
    }

    /** Sets the offset of wall time, replacing any previous offset. */
    public void skew(Duration skew) {
        host.runtime().atSafepoint(() -> {
            skewNs = skew.toNanos();
            host.skipping.onChange();
        });
    }

    public Duration skew() {
        return Duration.ofNanos(skewNs);
    }

    /** Returns the total drift of wall time. Called on the node's loop or at a safepoint. */
    public long wallDriftNs() {
        return inheritedDriftNs + driftedNs();
    }

    /** Sets the total drift of wall time, excluding the skew. Called at a safepoint. */
    public void setWallDriftNs(long aheadOfBaseNs) {
        inheritedDriftNs = aheadOfBaseNs - driftedNs();
    }

    private long driftedNs() {
        long baseNs = loop.baseNs();
        return localNs(baseNs) - baseNs;
    }

    /** Sets the drift in parts per million. A negative value slows the clock down. */
    public void driftPpm(double ppm) {
        rate(1 + ppm * PPM);
    }

    /**
     * Sets the rate of the clock and its timers relative to base time.
     *
     * @param factor greater than 0 and at most 1000
     */
    public void rate(double factor) {
        if (!(factor > 0 && factor <= MAX_RATE)) {
            throw new IllegalArgumentException("factor=" + factor + " must be greater than 0 and at most 1000");
        }
        host.runtime().atSafepoint(() -> {
            long baseNs = loop.baseNs();
            anchorLocalNs = localNs(baseNs);
            anchorBaseNs = baseNs;
            rate = factor;
            loop.rebase(host);
            host.skipping.onChange();
        });
    }

    long iterationNs() {
        return readingAt(loop.baseNs());
    }

    private long readingAt(long baseNs) {
        return Math.max(localNs(baseNs) + aheadNs, floorNs);
    }

    /** Moves the clock ahead for the rest of the iteration, by at most {@link TimeLimits#MAX_TIME} in total. */
    void jumpAhead(long durationNs) {
        aheadNs = Math.min(aheadNs + durationNs, TimeLimits.MAX_TIME.toNanos());
    }

    /** Holds the clock at its current reading, and returns the base time at which it continues. */
    long holdUntilBaseCatchesUp() {
        floorNs = monotonicNs();
        aheadNs = 0;
        return baseNs(floorNs);
    }

    long localNs(long baseNs) {
        long elapsedNs = baseNs - anchorBaseNs;
        return anchorLocalNs + (rate == 1 ? elapsedNs : (long) (elapsedNs * rate));
    }

    /** Returns the first base time at which the clock reaches {@code localNs}. */
    long baseNs(long localNs) {
        long elapsedNs = localNs - anchorLocalNs;
        return anchorBaseNs + (rate == 1 ? elapsedNs : (long) Math.ceil(elapsedNs / rate));
    }

    /** This clock without the skipped time. */
    private final class HeartbeatClock implements Clock {
        @Override
        public long nowMs() {
            return SkewedClock.this.nowMs() - skippedMs;
        }

        @Override
        public long nowUs() {
            return SkewedClock.this.nowUs() - skippedMs * 1000;
        }

        @Override
        public long monotonicNs() {
            return SkewedClock.this.monotonicNs() - skippedMs * NANOS_PER_MILLI;
        }
    }
}
