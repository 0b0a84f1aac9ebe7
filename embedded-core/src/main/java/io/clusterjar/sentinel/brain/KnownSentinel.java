package io.clusterjar.sentinel.brain;

import org.jspecify.annotations.Nullable;

/** Another sentinel that monitors the same master. */
public final class KnownSentinel extends Instance {
    private final MonitoredMaster master;
    long lastHelloMs;
    boolean saysDown;

    long lastAnswerMs;

    /** The leader that this sentinel voted for. */
    @Nullable
    String leader;

    long leaderEpoch;

    KnownSentinel(String id, InstanceAddress address, MonitoredMaster master, long nowMs) {
        super(id, address, master.downAfterMs, nowMs);
        this.master = master;
        runId = id;
        lastHelloMs = nowMs;
        lastAnswerMs = nowMs;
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
