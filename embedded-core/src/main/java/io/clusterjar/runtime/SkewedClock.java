package io.clusterjar.runtime;

import io.clusterjar.time.Clock;
import io.clusterjar.time.TimeLimits;
import java.time.Duration;

/**
 * One node's clock: the world's base time, drifting and skewed. Nodes read it on their loop; tests change it at any
 * time.
 *
 * <p>Monotonic time and timers drift but never jump; wall time is monotonic time plus the skew, and plus what the clock
 * had gained by drifting before its node was started.
 */
public final class SkewedClock implements Clock {
    private static final double PPM = 1e-6;
    private static final double MAX_RATE = 1000;

    private final NodeHost host;
    private final ClusterTime time;
    private final EventLoop loop;
    private long anchorBaseNs;
    private long anchorLocalNs;
    private double rate = 1;
    private long skewNs;
    /** How much more wall time has gained than monotonic time. */
    private long gainedBeforeNs;
    /** What the node slept in this turn: for itself it has passed already. */
    private long aheadNs;
    /** What it read when it fell asleep; nothing before that is read again. */
    private long leastNs = Long.MIN_VALUE;

    SkewedClock(NodeHost host, EventLoop loop, ClusterTime time) {
        this.host = host;
        this.loop = loop;
        this.time = time;
    }

    /** Wall time as of the current turn of the loop. */
    @Override
    public long nowMs() {
        return Math.floorDiv(time.epochNs() + turnNs() + gainedBeforeNs + skewNs, 1_000_000L);
    }

    @Override
    public long nowUs() {
        return Math.floorDiv(time.epochNs() + monotonicNs() + gainedBeforeNs + skewNs, 1_000L);
    }

    @Override
    public long monotonicNs() {
        return shown(Math.max(loop.nowNs(), time.nowNs()));
    }

    /**
     * Shifts wall time against the other nodes' by {@code skew} in all, forwards or backwards; zero takes the shift
     * away.
     */
    public void skew(Duration skew) {
        host.world().atSafepoint(() -> skewNs = skew.toNanos());
    }

    /** The shift in force. */
    public Duration skew() {
        return Duration.ofNanos(skewNs);
    }

    /** How far wall time is ahead by all that it has drifted, in nanoseconds. On the node's loop, or at a safepoint. */
    public long gainedNs() {
        return gainedBeforeNs + driftedNs();
    }

    /** Sets wall time so far ahead, the skew aside; 0 makes it right. At a safepoint. */
    public void gainedNs(long aheadOfBaseNs) {
        gainedBeforeNs = aheadOfBaseNs - driftedNs();
    }

    private long driftedNs() {
        long baseNs = loop.nowNs();
        return localNs(baseNs) - baseNs;
    }

    /** Lets the clock run {@code ppm} millionths faster, or slower when negative; 0 for no drift. */
    public void driftPpm(double ppm) {
        rate(1 + ppm * PPM);
    }

    /**
     * Lets the clock run {@code factor} times as fast as base time, timers included.
     *
     * @param factor more than 0, at most 1000
     */
    public void rate(double factor) {
        if (!(factor > 0 && factor <= MAX_RATE)) {
            throw new IllegalArgumentException("factor=" + factor + " must be greater than 0 and at most 1000");
        }
        host.world().atSafepoint(() -> {
            long baseNs = loop.nowNs();
            anchorLocalNs = localNs(baseNs);
            anchorBaseNs = baseNs;
            rate = factor;
            loop.rebase(host);
        });
    }

    long turnNs() {
        return shown(loop.nowNs());
    }

    private long shown(long baseNs) {
        return Math.max(localNs(baseNs) + aheadNs, leastNs);
    }

    /** For the rest of the turn {@code durationNs} have passed, no more than {@link TimeLimits#MAX_TIME} in all. */
    void leap(long durationNs) {
        aheadNs = Math.min(aheadNs + durationNs, TimeLimits.MAX_TIME.toNanos());
    }

    /** Stands still until base time has come to where the node is already; when that is. */
    long awaitBase() {
        leastNs = monotonicNs();
        aheadNs = 0;
        return baseNs(leastNs);
    }

    long localNs(long baseNs) {
        long elapsedNs = baseNs - anchorBaseNs;
        return anchorLocalNs + (rate == 1 ? elapsedNs : (long) (elapsedNs * rate));
    }

    /** The first base time at which the local time is reached. */
    long baseNs(long localNs) {
        long elapsedNs = localNs - anchorLocalNs;
        return anchorBaseNs + (rate == 1 ? elapsedNs : (long) Math.ceil(elapsedNs / rate));
    }
}
