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
    private final Server formerMaster;
    private boolean restarted;
    private boolean joined;

    /** Must be called before the node is lost, to capture its ID and its master. */
    ReplicaReplacement(Deployment deployment, Server node) {
        this.deployment = deployment;
        this.node = node;
        this.lostId = node.id();
        this.formerMaster = node.topOfChain();
    }

    /** Takes the next step, and returns true when the replacement is complete. */
    boolean advance() {
        if (!restarted) {
            deployment.replicasOf(node).forEach(this::reattach); // before they can copy the empty node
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
            } else if (other.knows(lostId) && !RetryingRepair.tryCommand(other, "CLUSTER", "FORGET", lostId)) {
                forgotten = false;
                reattach(other); // a replica cannot forget its master
            }
        }
        return forgotten;
    }

    /**
     * Gives a sub-replica of the lost node another master, in the same shard if that still exists. A replica that
     * still sees slots on the lost node follows their new owner by itself.
     */
    private void reattach(Server follower) {
        if (!deployment.topology().isCluster()
                || !follower.isRunning()
                || follower.isMaster()
                || follower.inspector().slotCountOf(lostId) > 0) {
            return;
        }
        Optional.of(formerMaster)
                .filter(deployment.nodes()::contains)
                .map(Server::topOfChain)
                .filter(top -> top.isMaster() && !top.slots().isEmpty())
                .or(this::masterWithFewestReplicas)
                .ifPresent(master -> RetryingRepair.tryCommand(follower, "CLUSTER", "REPLICATE", master.id()));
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
