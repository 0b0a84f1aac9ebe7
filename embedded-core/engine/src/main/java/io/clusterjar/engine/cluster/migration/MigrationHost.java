package io.clusterjar.engine.cluster.migration;

import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.KnownNode;

/** The access of atomic slot migration to the cluster state machine. */
public interface MigrationHost {
    ClusterState state();

    /** Saves the changed state and runs the work that it has deferred. */
    void applyChanges();

    /** Makes this node, which has lost its last slot, a replica. Returns false if the configuration forbids that. */
    boolean tryReplicate(KnownNode master);
}
