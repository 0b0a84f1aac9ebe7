package io.clusterjar.gossip;

import org.jspecify.annotations.Nullable;

/** The state of the local node that {@link Membership} reads but does not own. */
public interface LocalFacts {
    long replicationOffset();

    int keysInSlot(int slot);

    boolean replicating();

    /** Returns true if this node takes part in a manual failover, as master or replica. */
    boolean manualFailover();

    /** Returns the ID of the replica that requested a manual failover from this master, or null. */
    @Nullable
    String manualFailoverReplica();
}
