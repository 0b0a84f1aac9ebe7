package io.clusterjar.engine.sentinel.monitor;

/** A replica of a monitored master. */
public final class KnownReplica extends MonitoredServer {
    private final MonitoredMaster master;
    /** True if selected as the new master. */
    boolean promoted;

    /** True from sending {@code SLAVEOF} until the replica reports the new master. */
    boolean reconfSent;

    long reconfSentMs;
    /** True while the replica reports the new master but has not synchronised. */
    boolean reconfInProgress;
    /** True if the replica has synchronised with the new master, or timed out. */
    boolean reconfDone;

    KnownReplica(String name, InstanceAddress address, MonitoredMaster master, long nowMs) {
        super(name, address, master.downAfterMs, nowMs, Role.REPLICA);
        this.master = master;
    }

    @Override
    String type() {
        return "slave";
    }

    @Override
    public MonitoredMaster master() {
        return master;
    }

    /** Returns true unless {@code replica-announced no} hides the replica from clients. */
    public boolean isAnnounced() {
        return announced;
    }

    boolean isReconfiguring() {
        return reconfSent || reconfInProgress;
    }

    @Override
    void release() {
        super.release();
        if (promoted) {
            master.promoted = null;
        }
    }
}
