package io.clusterjar.engine.cluster.gossip;

import org.jspecify.annotations.Nullable;

/** The state of the local node that {@link Membership} reads but does not own. */
public interface LocalNodeView {
    long replicationOffset();

    int keysInSlot(int slot);

    boolean isReplicating();

    default ClaimRules claimRules() {
        return ClaimRules.REDIS;
    }

    /** Returns true if this node takes part in a manual failover, as master or replica. */
    boolean isManualFailoverActive();

    /** Returns the ID of the replica that requested a manual failover from this master, or null. */
    @Nullable
    String manualFailoverReplica();
}
