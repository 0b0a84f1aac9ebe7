package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.process.ClusterNodesEntry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one node reports about itself and its cluster.
 *
 * @param view the lines of {@code CLUSTER NODES}
 * @param linkUp true for a replica that is in sync with its master
 * @param offset the replication offset, which is 0 after a restart
 */
record NodeReport(Address address, List<ClusterNodesEntry> view, boolean linkUp, long offset, long keys) {
    ClusterNodesEntry self() {
        for (ClusterNodesEntry entry : view) {
            if (entry.hasFlag("myself")) {
                return entry;
            }
        }
        throw new IllegalArgumentException(address + " does not list itself in CLUSTER NODES");
    }

    String id() {
        return self().id();
    }

    /** Returns what this node knows about another, or null. */
    @Nullable
    ClusterNodesEntry entry(String id) {
        for (ClusterNodesEntry entry : view) {
            if (entry.id().equals(id)) {
                return entry;
            }
        }
        return null;
    }

    /** Returns true if this node knows an owner of any slot. */
    boolean knowsCluster() {
        return view.stream().anyMatch(entry -> !entry.slots().isEmpty());
    }

    /** Returns true if this node knows that {@code id} is a master with slots. */
    boolean knowsOwner(String id) {
        ClusterNodesEntry entry = entry(id);
        return entry != null && !entry.slots().isEmpty();
    }

    /** Returns true for a master without slots and data. */
    boolean isEmptyMaster() {
        ClusterNodesEntry self = self();
        return self.isMaster() && self.slots().isEmpty() && !self.openSlots() && keys == 0;
    }
}
