package io.clusterjar.runtime;

import io.clusterjar.engine.port.time.Processor;
import io.clusterjar.engine.port.time.Skippable;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.runtime.virtualnet.SkipPolicy;

/** The timers of a node that a skip of idle time postpones. Used on the node's loop or at a safepoint. */
final class HeartbeatTimers implements Timers {
    private static final long TICK_MS = 100;
    private static final long TICK_NS = TICK_MS * 1_000_000;

    private final NodeHost host;

    HeartbeatTimers(NodeHost host) {
        this.host = host;
    }

    /**
     * Rounds the deadline of a cron to the nearest tick, if its period is a number of ticks. The period stays the same,
     * but the crons of all nodes then wake their loop together.
     */
    static long align(long delayMs, long atNs) {
        return delayMs > 0 && delayMs % TICK_MS == 0 ? Math.floorDiv(atNs + TICK_NS / 2, TICK_NS) * TICK_NS : atNs;
    }

    @Override
    public Timer after(long delayMs, Runnable task) {
        return host.after(delayMs, SkipPolicy.POSTPONE, task);
    }

    @Override
    public Processor processor() {
        return host.timers().processor();
    }

    @Override
    public void allowSkipping(Skippable part) {
        host.skipping.add(part);
    }
}
