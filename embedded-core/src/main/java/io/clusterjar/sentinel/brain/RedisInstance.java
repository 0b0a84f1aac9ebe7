package io.clusterjar.sentinel.brain;

import org.jspecify.annotations.Nullable;

/** A master or a replica, and what it has told of itself by {@code INFO}. */
public abstract sealed class RedisInstance extends Instance permits MonitoredMaster, KnownReplica {
    /** What an instance says it is. */
    enum Role {
        MASTER("master"),
        REPLICA("slave"),
        /** It has said nothing about it. */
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

    /** When INFO came last; 0 when none has come. */
    long infoMs;

    @Nullable
    String info;

    Role reportedRole;
    long reportedRoleSinceMs;

    // ---- of a replica, or what calls itself one

    @Nullable
    String reportedMasterHost;

    int reportedMasterPort;
    /** When it said last that it follows another master. */
    long reportedMasterSinceMs;

    boolean masterLinkUp;
    long masterLinkDownMs;
    /** True if the last INFO reply had a down time for the master link. The next INFO is then due sooner. */
    boolean reportedLinkDown;

    int priority = 100;
    long offset;
    boolean announced = true;

    RedisInstance(String name, InstanceAddress address, long downAfterMs, long nowMs, Role role) {
        super(name, address, downAfterMs, nowMs);
        reportedRole = role;
        reportedRoleSinceMs = nowMs;
        reportedMasterSinceMs = nowMs;
    }

    /** When its last INFO came, and 0 when none has come. */
    public long infoMs() {
        return infoMs;
    }

    /** The last INFO that it gave. */
    public @Nullable String info() {
        return info;
    }
}
