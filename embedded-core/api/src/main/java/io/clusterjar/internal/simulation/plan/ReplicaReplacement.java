package io.clusterjar.internal.simulation.plan;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.RedisDeployment;
import io.clusterjar.internal.Internals;
import java.util.Comparator;
import java.util.Optional;

/** The operator steps that replace a lost replica with an empty node. */
public final class ReplicaReplacement {
    private final RedisDeployment deployment;
    private final ClusterNode node;
    private final String lostId;
    private boolean restarted;
    private boolean joined;

    /** Must be called before the node is lost, to capture its ID. */
    public ReplicaReplacement(RedisDeployment deployment, ClusterNode node) {
        this.deployment = deployment;
        this.node = node;
        this.lostId = node.id();
    }

    /** Takes the next step, and returns true when the replacement is complete. */
    public boolean advance() {
        if (!restarted) {
            restarted = FaultCombinators.restartWithoutData(node);
            return false;
        }
        boolean forgotten = forgetLostNode();
        joined = joined || tryJoin(); // it may be promoted before all nodes have forgotten the old ID
        return joined && forgotten;
    }

    /** Makes all nodes forget the lost node, which they would otherwise keep indefinitely. */
    private boolean forgetLostNode() {
        boolean forgotten = true;
        for (ClusterNode other : deployment.nodes()) {
            if (!other.isRunning()) {
                forgotten = false;
            } else if (Internals.knows(other, lostId)) {
                forgotten &= RetryingRepair.tryCommand(other, "CLUSTER", "FORGET", lostId);
            }
        }
        return forgotten;
    }

    private boolean tryJoin() {
        if (!node.isRunning()) {
            return false;
        }
        if (!(deployment instanceof EmbeddedCluster)) {
            return true; // it started as a replica, although sentinels may have promoted it
        }
        if (node.isMaster()) {
            masterWithFewestReplicas().ifPresent(master -> {
                if (Internals.knows(node, master.id())) {
                    RetryingRepair.tryCommand(node, "CLUSTER", "REPLICATE", master.id());
                } else {
                    RetryingRepair.tryCommand(node, "CLUSTER", "MEET", master.host(), Integer.toString(master.port()));
                }
            });
        }
        return !node.isMaster();
    }

    /** Returns the master with the fewest replicas. */
    private Optional<ClusterNode> masterWithFewestReplicas() {
        return deployment.masters().stream()
                .filter(master -> !master.slots().isEmpty())
                .min(Comparator.comparingInt(
                        (ClusterNode master) -> deployment.replicasOf(master).size()));
    }
}
