package io.clusterjar.internal.reshard;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.ReshardProgress;
import io.clusterjar.engine.node.NodeInspector;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.Internals;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.LinkVerifier;
import io.clusterjar.internal.report.InlineState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Adds and removes cluster nodes and rebalances slots. */
public final class ClusterOperator {
    /** The state that {@link EmbeddedCluster} keeps about its nodes. */
    public interface Membership {
        /** Starts a replica of {@code master}, or a master if it is null. Called at a safepoint. */
        ClusterNode start(@Nullable ClusterNode master);

        /** Stops a node and removes it from the cluster's lists. Called at a safepoint. */
        void discard(ClusterNode node);

        /** Waits for a condition, and then until clients can see the new topology. */
        void awaitTopology(String description, BooleanSupplier condition);

        /** Returns the slots of the migrations to {@code target} that are held at a step. */
        SlotSet heldSlots(ClusterNode target);

        void cancelHeldMigrations(ClusterNode target);
    }

    private final EmbeddedCluster cluster;
    private final Launcher launcher;
    private final Membership membership;

    public ClusterOperator(EmbeddedCluster cluster, Membership membership) {
        this.cluster = cluster;
        this.launcher = Internals.launcher(cluster);
        this.membership = membership;
    }

    /** Adds a replica of {@code master}, or a new master if it is null. */
    public ClusterNode add(@Nullable ClusterNode master) {
        if (cluster.nodes().size() >= EmbeddedClusterBuilder.MAX_NODES) {
            throw InternalCalls.failure("Cannot add a node: the cluster already has the maximum of "
                    + EmbeddedClusterBuilder.MAX_NODES + " nodes");
        }
        if (master != null) {
            requireClockRunning("synchronise a replica");
        }
        ClusterNode[] added = new ClusterNode[1];
        InternalCalls.atSafepoint(launcher, () -> {
            if (master != null) {
                requireRunningMaster(master);
            }
            added[0] = membership.start(master);
        });
        if (master != null) {
            membership.awaitTopology(added[0].name() + " is in sync with " + master.name(), () -> isInSync(added[0]));
        }
        return added[0];
    }

    private void requireClockRunning(String operation) {
        if (cluster.clock().isFrozen()) {
            throw InternalCalls.failure("Cannot " + operation + " while the clock is frozen. Unfreeze it first.");
        }
    }

    private static void requireRunningMaster(ClusterNode master) {
        if (!master.isMaster()) {
            throw new IllegalArgumentException("master=" + master + " is a replica; pass a master");
        }
        if (!master.isRunning()) {
            throw InternalCalls.failure("Cannot add a replica: " + master + " is " + Internals.stateText(master));
        }
    }

    private static boolean isInSync(ClusterNode replica) {
        return replica.master().filter(replica::isLinkedTo).isPresent() && replica.replicationOffset() > 0;
    }

    /** Removes a node permanently. */
    public void remove(ClusterNode node) {
        if (!cluster.nodes().contains(node)) {
            return;
        }
        List<ClusterNode> orphans = cluster.replicasOf(node);
        List<ClusterNode> remaining =
                cluster.masters().stream().filter(master -> master != node).toList();
        if (remaining.isEmpty()) {
            throw new IllegalArgumentException("node=" + node + " is the last master and cannot be removed");
        }
        if (!orphans.isEmpty()) {
            requireClockRunning("reassign the replicas of " + node.name());
        }
        cancelMigrationsTo(node);
        if (node.isRunning() && node.isMaster()) {
            List<ClusterNode> masters = cluster.masters();
            move(masters, SlotBalancer.drain(slotsOf(masters), masters.indexOf(node)), progress -> {});
        }
        requireNoSlots(node);
        for (ClusterNode orphan : orphans) {
            ClusterNode newMaster = remaining.stream()
                    .filter(ClusterNode::isMaster)
                    .min(Comparator.comparingInt(
                            (ClusterNode master) -> cluster.replicasOf(master).size()))
                    .orElseThrow();
            if (orphan.isRunning()) {
                InternalCalls.atSafepoint(
                        launcher,
                        () -> LinkVerifier.verifyReplica(
                                Internals.managedNode(orphan), Internals.managedNode(newMaster)));
            }
            var unused = Internals.administer(orphan, "CLUSTER", "REPLICATE", newMaster.id());
        }
        InternalCalls.atSafepoint(launcher, () -> membership.discard(node));
        membership.cancelHeldMigrations(node);
        membership.awaitTopology(
                "the replicas of " + node.name() + " are in sync with their new masters",
                () -> orphans.stream().allMatch(orphan -> !orphan.isRunning() || isInSync(orphan)));
    }

    /** Cancels unfinished migrations to a node and returns their keys to the slot owners. */
    private void cancelMigrationsTo(ClusterNode node) {
        List<Integer> slots = cluster.atOneMoment(() -> {
            SlotSet all = slotsMigratingTo(node);
            if (node.isRunning() && node.isMaster()) {
                NodeInspector inspector = SlotMigration.inspector(node);
                IntStream.range(0, Slots.COUNT)
                        .filter(slot -> inspector.countKeysInSlot(slot) > 0
                                || inspector.openSlots().get(slot)
                                        && Internals.findMasterOfSlot(cluster, slot)
                                                .isPresent())
                        .forEach(all::set);
                all.removeAll(Internals.managedNode(node).redisNode().ownSlots());
            }
            return IntStream.range(0, Slots.COUNT).filter(all::get).boxed().toList();
        });
        try (SlotMover mover = new SlotMover(cluster)) {
            mover.move(
                    slots.stream()
                            .map(slot -> new SlotMover.Move(slot, cluster.masterOfSlot(slot)))
                            .toList(),
                    progress -> {});
        }
    }

    /**
     * Returns the slots that are migrating to a node, even if it has since been failed over. A failover of the source
     * loses the migration state, so held slots are also detected by the location of their keys.
     */
    private SlotSet slotsMigratingTo(ClusterNode node) {
        SlotSet paused = membership.heldSlots(node);
        SlotSet all = new SlotSet();
        SlotSet migratingElsewhere = new SlotSet();
        String id = node.id();
        for (ClusterNode master : cluster.masters()) {
            NodeInspector inspector = SlotMigration.inspector(master);
            SlotSet open = inspector.openSlots();
            for (int slot = open.next(0); slot >= 0; slot = open.next(slot + 1)) {
                if (inspector.isMigrating(slot, id)) {
                    all.set(slot);
                } else if (Internals.managedNode(master).owns(slot)) {
                    migratingElsewhere.set(slot);
                }
            }
            for (int slot = paused.next(0); slot >= 0; slot = paused.next(slot + 1)) {
                if (inspector.countKeysInSlot(slot) > 0
                        && !Internals.managedNode(master).owns(slot)) {
                    all.set(slot);
                }
            }
        }
        all.removeAll(migratingElsewhere);
        return all;
    }

    private void requireNoSlots(ClusterNode node) {
        boolean hasSlots = cluster.atOneMoment(() -> cluster.masters().stream()
                .map(SlotMigration::inspector)
                .anyMatch(inspector -> inspector.slotCountOf(node.id()) > 0
                        || !node.isRunning()
                                && !inspector.slotsStrandedAt(node.id()).isEmpty()));
        if (hasSlots) {
            throw InternalCalls.failure(node + " is " + Internals.stateText(node)
                    + " and still owns or imports slots, so it cannot be removed. "
                    + "Restart it, or wait for a failover.\n"
                    + InlineState.of(cluster));
        }
    }

    /** Distributes the slots evenly among the running masters. No listener observes them, so several move at a time. */
    public ReshardProgress rebalance() {
        List<ClusterNode> masters = cluster.masters();
        try (SlotMover mover = new SlotMover(cluster)) {
            return mover.movePipelined(resolve(masters, planRebalance(masters, Map.of())));
        }
    }

    /** Distributes the slots among the running masters by weight. */
    public ReshardProgress rebalance(Map<ClusterNode, Double> weights, Consumer<ReshardProgress> listener) {
        List<ClusterNode> masters = cluster.masters();
        return move(masters, planRebalance(masters, weights), listener);
    }

    private List<SlotBalancer.Move> planRebalance(List<ClusterNode> masters, Map<ClusterNode, Double> weights) {
        double[] shares = new double[masters.size()];
        boolean anyPositive = false;
        for (int i = 0; i < shares.length; i++) {
            ClusterNode master = masters.get(i);
            shares[i] = weights.getOrDefault(master, 1.0);
            if (!(shares[i] >= 0) || Double.isInfinite(shares[i])) {
                throw new IllegalArgumentException(
                        "weight=" + shares[i] + " of " + master + " must be finite and at least 0");
            }
            anyPositive |= shares[i] > 0;
        }
        weights.keySet().stream().filter(node -> !masters.contains(node)).forEach(node -> {
            throw new IllegalArgumentException("weights contains " + node + ", which is not a running master");
        });
        if (!anyPositive) {
            throw new IllegalArgumentException(
                    "weights=" + weights + " must give at least one master a positive weight");
        }
        return SlotBalancer.balance(slotsOf(masters), shares);
    }

    private List<SlotSet> slotsOf(List<ClusterNode> masters) {
        return cluster.atOneMoment(() -> masters.stream()
                .map(master -> Internals.managedNode(master).redisNode().ownSlots())
                .toList());
    }

    private ReshardProgress move(
            List<ClusterNode> masters, List<SlotBalancer.Move> moves, Consumer<ReshardProgress> listener) {
        try (SlotMover mover = new SlotMover(cluster)) {
            return mover.move(resolve(masters, moves), listener);
        }
    }

    private static List<SlotMover.Move> resolve(List<ClusterNode> masters, List<SlotBalancer.Move> moves) {
        return moves.stream()
                .map(move -> new SlotMover.Move(move.slot(), masters.get(move.to())))
                .toList();
    }
}
