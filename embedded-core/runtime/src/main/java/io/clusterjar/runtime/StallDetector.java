package io.clusterjar.runtime;

import java.util.List;

/**
 * Measures the base time during which an event loop should have run but could not: garbage collection, class loading,
 * a debugger, a lack of CPU or one long command. The nodes do not count that time towards their timeouts, because their
 * peers were unable to answer. Thread-safe, and allocates nothing.
 */
final class StallDetector {
    /** Minimum base time between two checks by one loop. */
    static final long CHECK_INTERVAL_NS = 5_000_000;

    /** The delay that counts as ordinary time, so that real failures are detected even if every iteration is slow. */
    private static final long TOLERANCE_NS = 25_000_000;
    /** The same in real time, for a clock that runs so fast that an ordinary iteration exceeds the above. */
    private static final long REAL_TOLERANCE_NS = 5_000_000;

    private final NodeRuntime runtime;
    private volatile boolean enabled = true;
    private volatile long totalNs;
    private volatile long postponedNs;
    private double speed;
    /** The base time up to which stalls have been counted. */
    private long countedNs;

    private long disableAtNs = Long.MAX_VALUE;

    StallDetector(NodeRuntime runtime, double speed) {
        this.runtime = runtime;
        this.speed = speed;
    }

    /** Returns the length of all stalls so far. */
    long totalNs() {
        return totalNs;
    }

    /**
     * Returns the total delay of the nodes' heartbeat timers. It includes the tolerated start of each stall, because
     * the timers in that interval would lose their spacing. That part is limited to the time for which the loops ran
     * since the previous stall, so that the timers run even if every iteration is slow.
     */
    long postponedNs() {
        return postponedNs;
    }

    boolean isEnabled() {
        return enabled;
    }

    /** Stops counting once the loops have run for {@code durationNs} more, not counting stalls. */
    synchronized void disableAfter(long nowNs, long durationNs) {
        check(nowNs);
        disableAtNs = nowNs - totalNs + durationNs;
    }

    /** Counts the time by which the slowest loop is late. A stopped clock moves only by advances, which never stall. */
    synchronized void check(long nowNs) {
        if (!enabled || speed == 0) {
            return;
        }
        long dueNs = nowNs;
        List<EventLoop> loops = runtime.loops();
        for (int i = 0; i < loops.size(); i++) {
            dueNs = Math.min(dueNs, loops.get(i).dueNs());
        }
        long toleranceNs = Math.max(TOLERANCE_NS, (long) (REAL_TOLERANCE_NS * speed));
        long sinceNs = Math.max(dueNs + toleranceNs, countedNs);
        if (nowNs > sinceNs) {
            long ranNs = Math.max(0, dueNs - countedNs);
            postponedNs += nowNs - sinceNs + Math.min(ranNs, TOLERANCE_NS);
            totalNs += nowNs - sinceNs;
            countedNs = nowNs;
        }
        enabled = nowNs - totalNs < disableAtNs;
    }

    /** Called at a safepoint, before the clock stops, starts or changes its speed. */
    synchronized void onSpeedChange(long nowNs, double newSpeed) {
        check(nowNs);
        countedNs = nowNs;
        speed = newSpeed;
    }
}
