package io.clusterjar.engine.sentinel.monitor;

import org.jspecify.annotations.Nullable;

/** Another sentinel that monitors the same master. */
public final class KnownSentinel extends MonitoredInstance {
    private final MonitoredMaster master;
    long lastHelloMs;
    boolean reportsMasterDown;

    long lastDownReplyMs;

    /** The leader that this sentinel voted for. */
    @Nullable
    String leader;

    long leaderEpoch;

    KnownSentinel(String id, InstanceAddress address, MonitoredMaster master, long nowMs) {
        super(id, address, master.downAfterMs, nowMs);
        this.master = master;
        runId = id;
        lastHelloMs = nowMs;
        lastDownReplyMs = nowMs;
    }

    @Override
    String type() {
        return "sentinel";
    }

    @Override
    public MonitoredMaster master() {
        return master;
    }
}
