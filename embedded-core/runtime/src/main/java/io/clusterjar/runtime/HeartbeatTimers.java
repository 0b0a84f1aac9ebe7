package io.clusterjar.runtime;

import io.clusterjar.engine.port.time.Processor;
import io.clusterjar.engine.port.time.Skippable;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.runtime.virtualnet.SkipPolicy;

/** The timers of a node that a skip of idle time postpones. Used on the node's loop or at a safepoint. */
final class HeartbeatTimers implements Timers {
    private final NodeHost host;

    HeartbeatTimers(NodeHost host) {
        this.host = host;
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
