package io.clusterjar.internal.managed;

import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.ManagedNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The control plane's view of a master and its replicas. Used only at safepoints. */
final class ReplicationGroup {
    private final Launcher launcher;
    private final HealthCheck health;
    /** The replicas that have synchronised with the master since they started. Never iterated. */
    private final Set<ManagedNode> synced = new HashSet<>();

    /** The masters that were replaced since the last {@link #takeFormerMasters}. Never iterated. */
    private final Set<ManagedNode> replaced = new HashSet<>();

    private ManagedNode master;

    ReplicationGroup(Launcher launcher, HealthCheck health) {
        this.launcher = launcher;
        this.health = health;
        this.master = configuredMaster(launcher);
        reset();
    }

    private static ManagedNode configuredMaster(Launcher launcher) {
        return launcher.nodes().stream()
                .filter(node -> node.startRole().isMaster())
                .findFirst()
                .orElse(launcher.nodes().getFirst());
    }

    /** Assumes the configured roles. The deployment then waits until all replicas are in sync. */
    void reset() {
        master = configuredMaster(launcher);
        synced.clear();
        launcher.nodes().stream().filter(node -> !node.startRole().isMaster()).forEach(synced::add);
    }

    ManagedNode master() {
        return master;
    }

    /** Replaces the master. Replicas that miss the change must synchronise again before they are used. */
    void setMaster(ManagedNode next) {
        replaced.add(master);
        master = next;
        synced.removeIf(node -> node == next || !health.passes(node));
    }

    /** Returns the other nodes that have been the master since the last call, in node order. */
    List<ManagedNode> takeFormerMasters() {
        List<ManagedNode> former = launcher.nodes().stream()
                .filter(node -> node != master && replaced.contains(node))
                .toList();
        replaced.clear();
        return former;
    }

    /** Returns the available nodes that have the master role. */
    List<ManagedNode> availableMasters() {
        return available(node -> node.redisNode().view().isMaster());
    }

    /** Returns the replicas that can serve reads or be promoted, in node order. */
    List<ManagedNode> availableReplicas() {
        return available(synced::contains);
    }

    private List<ManagedNode> available(Predicate<ManagedNode> filter) {
        return launcher.nodes().stream().filter(health::passes).filter(filter).toList();
    }

    /** Reads the nodes' replication state. */
    void update() {
        for (ManagedNode node : launcher.nodes()) {
            if (node == master
                    || node.state() == ManagedNode.State.DOWN
                    || node.redisNode().view().isMaster()) {
                synced.remove(node);
            } else if (isLinkedToMaster(node)) {
                synced.add(node);
            }
        }
    }

    boolean isLinkedToMaster(ManagedNode node) {
        return node.redisNode().view().masterLinkUp()
                && master.isAt(node.redisNode().view().master());
    }
}
