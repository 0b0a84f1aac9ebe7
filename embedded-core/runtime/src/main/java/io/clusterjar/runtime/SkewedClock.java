package io.clusterjar.runtime;

import io.clusterjar.engine.port.time.Clock;
import io.clusterjar.engine.port.time.TimeLimits;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A node's clock: the runtime's base time with drift and skew. The node reads it on its loop; any thread may change it.
 *
 * <p>Monotonic time and timers drift but never jump. Wall time is monotonic time plus the skew and the drift
 * accumulated before this incarnation.
 */
public final class SkewedClock implements Clock {
    private static final double MAX_RATE = 1000;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final NodeHost host;
    private final ClusterTime time;
    private final EventLoop loop;
    private final Clock heartbeat = new HeartbeatClock();
    /** Null unless the node has asked for it. */
    private @Nullable Clock steady;

    private long skippedMs;
    /** The stalls of the JVM while the node was running. */
    private long stalledNs;
    /** The sum of those stalls and of the steps of base wall time. */
    private long shiftedNs;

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
        this.shiftedNs = loop.epochNs() - time.initialEpochNs();
    }

    /** Returns the wall time of the current iteration. */
    @Override
    public long nowMs() {
        return Math.floorDiv(iterationWallNs(), NANOS_PER_MILLI);
    }

    private long iterationWallNs() {
        return loop.epochNs() + iterationNs() + inheritedDriftNs + skewNs;
    }

    @Override
    public long nowUs() {
        return Math.floorDiv(loop.epochNs() + monotonicNs() + inheritedDriftNs + skewNs, 1_000L);
    }

    @Override
    public long monotonicNs() {
        return readingAt(Math.max(loop.baseNs(), time.nowNs()));
    }

    @Override
    public boolean isTicking() {
        return time.isTicking();
    }

    @Override
    public long runningNs() {
        return monotonicNs() - stalledNs;
    }

    @Override
    public Clock heartbeat() {
        return heartbeat;
    }

    @Override
    public Clock steady() {
        if (steady == null) {
            steady = new SteadyClock(loop.epochNs());
        }
        return steady;
    }

    /** Excludes a skip of base time from heartbeat time, and returns its length on this clock in milliseconds. */
    long beforeSkip(long durationNs) {
        long durationMs = wholeMs(durationNs);
        skippedMs += durationMs;
        return durationMs;
    }

    /** Follows a stall of {@code durationNs} of base time. A suspended node would not have run anyway. */
    void onStalled(long durationNs) {
        if (!host.isSuspended()) {
            long localNs = rate == 1 ? durationNs : (long) (durationNs * rate);
            stalledNs += localNs;
            onShifted(localNs);
        }
    }

    /** Hides a step of wall time from the node's timeouts. Called on the node's loop or at a safepoint. */
    void onStepped(long deltaNs) {
        if (steady == null) {
            onShifted(deltaNs);
        } else {
            shiftedNs += deltaNs;
        }
    }

    private void onShifted(long deltaNs) {
        long beforeMs = Math.floorDiv(shiftedNs, NANOS_PER_MILLI);
        shiftedNs += deltaNs;
        long deltaMs = Math.floorDiv(shiftedNs, NANOS_PER_MILLI) - beforeMs;
        try {
            if (deltaMs != 0) {
                host.skipping.onClockShifted(deltaMs);
            }
        } catch (OutOfMemoryError _) { // the node survives; at worst it suspects a peer until the next heartbeat
            loop.awaitMemory();
        }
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

    /** Returns the total drift of wall time. Called on the node's loop or at a safepoint. */
    public long wallDriftNs() {
        return inheritedDriftNs + driftedNs();
    }

    /** Sets the total drift of wall time, excluding the skew. Called at a safepoint. */
    public void setWallDriftNs(long aheadOfBaseNs) {
        inheritedDriftNs = aheadOfBaseNs - driftedNs();
    }

    /** Removes the skew and drift of wall time without causing or delaying a timeout. Called at a safepoint. */
    public void removeOffset() {
        long offsetNs = skewNs + wallDriftNs();
        skewNs = 0;
        setWallDriftNs(0);
        onStepped(-offsetNs);
        host.skipping.onClockShifted(0); // a skew that was healed earlier may have left timestamps in the future
    }

    private long driftedNs() {
        long baseNs = loop.baseNs();
        return localNs(baseNs) - baseNs;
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

    /** This clock without its skew, and without the steps of base wall time. */
    private final class SteadyClock implements Clock {
        private final long epochNs;

        SteadyClock(long epochNs) {
            this.epochNs = epochNs;
        }

        @Override
        public long nowMs() {
            return Math.floorDiv(epochNs + iterationNs(), NANOS_PER_MILLI);
        }

        @Override
        public long nowUs() {
            return Math.floorDiv(epochNs + monotonicNs(), 1_000L);
        }

        @Override
        public long monotonicNs() {
            return SkewedClock.this.monotonicNs();
        }

        @Override
        public long runningNs() {
            return SkewedClock.this.runningNs();
        }

        @Override
        public Clock heartbeat() {
            return heartbeat;
        }
    }

    /** This clock without the skipped time, and its wall time also without the shifts. */
    private final class HeartbeatClock implements Clock {
        @Override
        public long nowMs() {
            return Math.floorDiv(iterationWallNs() - shiftedNs, NANOS_PER_MILLI) - skippedMs;
        }

        @Override
        public long nowUs() {
            return SkewedClock.this.nowUs() - shiftedNs / 1000 - skippedMs * 1000;
        }

        @Override
        public long monotonicNs() {
            return SkewedClock.this.monotonicNs() - skippedMs * NANOS_PER_MILLI;
        }

        @Override
        public long runningNs() {
            return monotonicNs() - stalledNs;
        }
    }
}
