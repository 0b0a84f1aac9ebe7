package io.clusterjar.internal.fault;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import java.util.Comparator;
import java.util.Optional;

/** The operator steps that replace a lost replica with an empty node. */
final class ReplicaReplacement {
    private final Deployment deployment;
    private final Server node;
    private final String lostId;
    private boolean restarted;
    private boolean joined;

    /** Must be called before the node is lost, to capture its ID. */
    ReplicaReplacement(Deployment deployment, Server node) {
        this.deployment = deployment;
        this.node = node;
        this.lostId = node.id();
    }

    /** Takes the next step, and returns true when the replacement is complete. */
    boolean advance() {
        if (!restarted) {
            restarted =
                    NodeFaults.tryStart(node, () -> deployment.nodeController().restart(node, true));
            return false;
        }
        boolean forgotten = forgetLostNode();
        joined = joined || tryJoin(); // it may be promoted before all nodes have forgotten the old ID
        return joined && forgotten;
    }

    /** Makes all nodes forget the lost node, which they would otherwise keep indefinitely. */
    private boolean forgetLostNode() {
        boolean forgotten = true;
        for (Server other : deployment.nodes()) {
            if (!other.isRunning()) {
                forgotten = false;
            } else if (other.knows(lostId)) {
                forgotten &= RetryingRepair.tryCommand(other, "CLUSTER", "FORGET", lostId);
            }
        }
        return forgotten;
    }

    private boolean tryJoin() {
        if (!node.isRunning()) {
            return false;
        }
        if (!deployment.topology().isCluster()) {
            return true; // it started as a replica, although sentinels may have promoted it
        }
        if (node.isMaster()) {
            masterWithFewestReplicas().ifPresent(master -> {
                if (node.knows(master.id())) {
                    RetryingRepair.tryCommand(node, "CLUSTER", "REPLICATE", master.id());
                } else {
                    Address address = master.clientAddress();
                    RetryingRepair.tryCommand(
                            node, "CLUSTER", "MEET", address.host(), Integer.toString(address.port()));
                }
            });
        }
        return !node.isMaster();
    }

    /** Returns the master with the fewest replicas. */
    private Optional<Server> masterWithFewestReplicas() {
        return deployment.masters().stream()
                .filter(master -> !master.slots().isEmpty())
                .min(Comparator.comparingInt(
                        (Server master) -> deployment.replicasOf(master).size()));
    }
}
