package io.clusterjar.engine.sentinel.monitor;

import org.jspecify.annotations.Nullable;

/** A monitored master or replica, with the state from its last {@code INFO} reply. */
public abstract sealed class MonitoredServer extends MonitoredInstance permits MonitoredMaster, KnownReplica {
    enum Role {
        MASTER("master"),
        REPLICA("slave"),
        /** The reply contained no role. */
        UNKNOWN("slave");

        private final String label;

        Role(String label) {
            this.label = label;
        }

        @Override
        public String toString() {
            return label;
        }
    }

    long infoMs;

    @Nullable
    String info;

    Role reportedRole;
    long reportedRoleSinceMs;

    // ---- reported in the replica role

    @Nullable
    String reportedMasterHost;

    int reportedMasterPort;
    /** Time when the reported master last changed. */
    long reportedMasterSinceMs;

    boolean masterLinkUp;
    long masterLinkDownMs;
    /** True if the last INFO reply had a down time for the master link. The next INFO is then due sooner. */
    boolean reportedLinkDown;

    int priority = 100;
    long offset;
    boolean announced = true;

    MonitoredServer(String name, InstanceAddress address, long downAfterMs, long nowMs, Role role) {
        super(name, address, downAfterMs, nowMs);
        reportedRole = role;
        reportedRoleSinceMs = nowMs;
        reportedMasterSinceMs = nowMs;
    }

    /** Returns the time of the last {@code INFO} reply, or 0. */
    public long infoMs() {
        return infoMs;
    }

    public @Nullable String info() {
        return info;
    }
}
