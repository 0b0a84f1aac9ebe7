package io.clusterjar.runtime;

import io.clusterjar.engine.port.time.Skippable;
import io.clusterjar.engine.port.time.Timers;

/** The ordinary timers of a node. Used on the node's loop or at a safepoint. */
sealed class HostTimers implements Timers permits RealTimeTimers {
    final NodeHost host;
    private final Timers heartbeat;

    HostTimers(NodeHost host) {
        this.host = host;
        this.heartbeat = new HeartbeatTimers(host);
    }

    @Override
    public final Timer after(long delayMs, Runnable task) {
        return host.after(delayMs, task);
    }

    @Override
    public final Timers heartbeat() {
        return heartbeat;
    }

    @Override
    public final void allowSkipping(Skippable part) {
        host.skipping.add(part);
    }
}
