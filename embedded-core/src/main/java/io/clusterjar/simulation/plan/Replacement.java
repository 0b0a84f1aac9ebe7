package io.clusterjar.simulation.plan;

import io.clusterjar.Backstage;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.RedisDeployment;
import java.util.Comparator;
import java.util.Optional;

/** The operator steps that replace a lost replica with an empty node. */
final class Replacement {
    private final RedisDeployment deployment;
    private final ClusterNode node;
    private final String lostId;
    private boolean stands;
    private boolean joined;

    /** Must be called before the node is lost, to capture its ID. */
    Replacement(RedisDeployment deployment, ClusterNode node) {
        this.deployment = deployment;
        this.node = node;
        this.lostId = node.id();
    }

    /** Takes the next step, and returns true when the replacement is complete. */
    boolean isDone() {
        if (!stands) {
            stands = Faults.restartWithoutData(node);
            return false;
        }
        boolean forgotten = isForgotten();
        joined = joined || isReplica(); // it may be promoted before all nodes have forgotten the old ID
        return joined && forgotten;
    }

    /** Makes all nodes forget the lost node, which they would otherwise keep indefinitely. */
    private boolean isForgotten() {
        boolean forgotten = true;
        for (ClusterNode other : deployment.nodes()) {
            if (!other.isRunning()) {
                forgotten = false;
            } else if (Backstage.knows(other, lostId)) {
                forgotten &= Errand.orders(other, "CLUSTER", "FORGET", lostId);
            }
        }
        return forgotten;
    }

    private boolean isReplica() {
        if (!node.isRunning()) {
            return false;
        }
        if (!(deployment instanceof EmbeddedCluster)) {
            return true; // it started as a replica, although sentinels may have promoted it
        }
        if (node.isMaster()) {
            neediest().ifPresent(master -> {
                if (Backstage.knows(node, master.id())) {
                    Errand.orders(node, "CLUSTER", "REPLICATE", master.id());
                } else {
                    Errand.orders(node, "CLUSTER", "MEET", master.host(), Integer.toString(master.port()));
                }
            });
        }
        return !node.isMaster();
    }

    /** Returns the master with the fewest replicas. */
    private Optional<ClusterNode> neediest() {
        return deployment.masters().stream()
                .filter(master -> !master.slots().isEmpty())
                .min(Comparator.comparingInt(
                        (ClusterNode master) -> deployment.replicasOf(master).size()));
    }
}
