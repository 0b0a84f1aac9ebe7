package io.clusterjar.internal.reshard;

import io.clusterjar.ClusterjarException;
import io.clusterjar.ReshardProgress;
import io.clusterjar.StartFailedException;
import io.clusterjar.engine.node.NodeInspector;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.LinkVerifier;
import io.clusterjar.internal.launch.ManagedNode;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Adds and removes cluster nodes and rebalances slots. */
public final class ClusterOperator {

    /** The maximum number of nodes. */
    public static final int MAX_NODES = 1000;

    private final Deployment cluster;

    public ClusterOperator(Deployment cluster) {
        this.cluster = cluster;
    }

    /** Adds a replica of {@code master}, or a new master if it is null. */
    public Server add(@Nullable Server master) {
        if (cluster.nodes().size() >= MAX_NODES) {
            throw new ClusterjarException(
                    "Cannot add a node: the cluster already has the maximum of " + MAX_NODES + " nodes");
        }
        if (master != null) {
            requireClockRunning("synchronise a replica");
        }
        Server added = cluster.callAtSafepoint(() -> {
            if (master != null) {
                requireRunningMaster(master);
            }
            return start(master);
        });
        if (master != null) {
            awaitTopology(added.name() + " is in sync with " + master.name(), () -> isInSync(added));
        }
        if (!cluster.launcher().proxies().present().isEmpty()) {
            cluster.atSafepoint(() -> reportToProxies(added, master));
        }
        return added;
    }

    /** Reports a node only if it has joined, which it does not in an unformed cluster. */
    private void reportToProxies(Server added, @Nullable Server master) {
        if (added.isRunning()
                && cluster.runningNodes().stream().anyMatch(node -> node != added && node.knows(added.id()))) {
            cluster.launcher().proxies().onNodeAdded(added.managedNode(), master == null ? null : master.id());
        }
    }

    private Server start(@Nullable Server master) {
        ManagedNode added;
        try {
            added = cluster.launcher().add(master == null ? null : master.managedNode());
        } catch (UncheckedIOException | LinkVerifier.RejectedLinkException e) {
            throw new StartFailedException("The new node cannot start: " + e.getMessage(), e);
        }
        cluster.serverRegistry().refresh();
        return cluster.serverRegistry().serverOf(added);
    }

    /** Waits for a condition, and then until clients can see the new topology. */
    private void awaitTopology(String description, BooleanSupplier condition) {
        cluster.await().until(description, condition);
        cluster.topology().propagateTopology();
    }

    private void requireClockRunning(String operation) {
        if (cluster.clock().isFrozen()) {
            throw new ClusterjarException("Cannot " + operation + " while the clock is frozen. Unfreeze it first.");
        }
    }

    private static void requireRunningMaster(Server master) {
        if (!master.isMaster()) {
            throw new IllegalArgumentException("master=" + master + " is a replica; pass a master");
        }
        if (!master.isRunning()) {
            throw new ClusterjarException("Cannot add a replica: " + master + " is " + master.stateText());
        }
    }

    private static boolean isInSync(Server replica) {
        return replica.master().filter(replica::isLinkedTo).isPresent() && replica.replicationOffset() > 0;
    }

    /** Removes a node permanently. */
    public void remove(Server node) {
        if (!cluster.nodes().contains(node)) {
            return;
        }
        List<Server> orphans = cluster.replicas().stream()
                .filter(replica -> replica != node)
                .filter(replica -> replica.master().orElse(null) == node || replica.topOfChain() == node)
                .toList();
        List<Server> remaining =
                cluster.masters().stream().filter(master -> master != node).toList();
        if (remaining.isEmpty()) {
            throw new IllegalArgumentException("node=" + node + " is the last master and cannot be removed");
        }
        if (!orphans.isEmpty()) {
            requireClockRunning("reassign the replicas of " + node.name());
        }
        cancelMigrationsTo(node);
        if (node.isRunning() && node.isMaster()) {
            List<Server> masters = cluster.masters();
            move(masters, SlotBalancer.drain(slotsOf(masters), masters.indexOf(node)), _ -> {});
        }
        requireNoSlots(node);
        for (Server orphan : orphans) {
            Server newMaster = remaining.stream()
                    .filter(Server::isMaster)
                    .min(Comparator.comparingInt(
                            (Server master) -> cluster.replicasOf(master).size()))
                    .orElseThrow();
            if (orphan.isRunning()) {
                cluster.atSafepoint(() -> LinkVerifier.verifyReplica(orphan.managedNode(), newMaster.managedNode()));
            }
            var _ = orphan.administer("CLUSTER", "REPLICATE", newMaster.id());
        }
        cluster.atSafepoint(() -> {
            cluster.launcher().remove(node.managedNode());
            cluster.nodeController().clearProcessFaults(node);
            cluster.serverRegistry().refresh();
        });
        HeldMigration.keyByKeyTo(node).forEach(HeldMigration::release);
        awaitTopology(
                "the replicas of " + node.name() + " are in sync with their new masters",
                () -> orphans.stream().allMatch(orphan -> !orphan.isRunning() || isInSync(orphan)));
    }

    /** Cancels unfinished migrations to a node and returns their keys to the slot owners. */
    private void cancelMigrationsTo(Server node) {
        List<Integer> slots = cluster.query(() -> {
            SlotSet all = slotsMigratingTo(node);
            if (node.isRunning() && node.isMaster()) {
                NodeInspector inspector = node.inspector();
                IntStream.range(0, Slots.COUNT)
                        .filter(slot -> inspector.countKeysInSlot(slot) > 0
                                || inspector.openSlots().get(slot)
                                        && cluster.findMasterOfSlot(slot).isPresent())
                        .forEach(all::set);
                all.removeAll(node.managedNode().redisNode().view().ownSlots());
            }
            return IntStream.range(0, Slots.COUNT).filter(all::get).boxed().toList();
        });
        try (SlotMover mover = new SlotMover(cluster)) {
            mover.move(
                    slots.stream()
                            .map(slot -> new SlotMover.Move(slot, cluster.masterOfSlot(slot)))
                            .toList(),
                    _ -> {});
        }
    }

    /**
     * Returns the slots that are migrating to a node, even if it has since been failed over. A failover of the source
     * loses the migration state, so held slots are also detected by the location of their keys.
     */
    private SlotSet slotsMigratingTo(Server node) {
        SlotSet paused = new SlotSet();
        HeldMigration.keyByKeyTo(node).forEach(held -> held.slots().forEach(paused::set));
        SlotSet all = new SlotSet();
        SlotSet migratingElsewhere = new SlotSet();
        String id = node.id();
        for (Server master : cluster.masters()) {
            NodeInspector inspector = master.inspector();
            SlotSet open = inspector.openSlots();
            for (int slot = open.next(0); slot >= 0; slot = open.next(slot + 1)) {
                if (inspector.isMigrating(slot, id)) {
                    all.set(slot);
                } else if (master.managedNode().owns(slot)) {
                    migratingElsewhere.set(slot);
                }
            }
            for (int slot = paused.next(0); slot >= 0; slot = paused.next(slot + 1)) {
                if (inspector.countKeysInSlot(slot) > 0 && !master.managedNode().owns(slot)) {
                    all.set(slot);
                }
            }
        }
        all.removeAll(migratingElsewhere);
        return all;
    }

    private void requireNoSlots(Server node) {
        boolean hasSlots = cluster.query(() -> cluster.masters().stream()
                .map(Server::inspector)
                .anyMatch(inspector -> inspector.slotCountOf(node.id()) > 0
                        || !node.isRunning()
                                && !inspector.slotsStrandedAt(node.id()).isEmpty()));
        if (hasSlots) {
            throw new ClusterjarException(node + " is " + node.stateText()
                    + " and still owns or imports slots, so it cannot be removed. "
                    + "Restart it, or wait for a failover.\n"
                    + cluster.summary());
        }
    }

    /** Distributes the slots evenly among the running masters. No listener observes them, so several move at a time. */
    public ReshardProgress rebalance() {
        List<Server> masters = cluster.masters();
        try (SlotMover mover = new SlotMover(cluster)) {
            return mover.movePipelined(resolve(masters, planRebalance(masters, Map.of())));
        }
    }

    /** Distributes the slots among the running masters by weight. */
    public ReshardProgress rebalance(Map<Server, Double> weights, Consumer<ReshardProgress> listener) {
        List<Server> masters = cluster.masters();
        return move(masters, planRebalance(masters, weights), listener);
    }

    private List<SlotBalancer.Move> planRebalance(List<Server> masters, Map<Server, Double> weights) {
        double[] shares = new double[masters.size()];
        boolean anyPositive = false;
        for (int i = 0; i < shares.length; i++) {
            Server master = masters.get(i);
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

    private List<SlotSet> slotsOf(List<Server> masters) {
        return cluster.query(() -> masters.stream()
                .map(master -> master.managedNode().redisNode().view().ownSlots())
                .toList());
    }

    private ReshardProgress move(
            List<Server> masters, List<SlotBalancer.Move> moves, Consumer<ReshardProgress> listener) {
        try (SlotMover mover = new SlotMover(cluster)) {
            return mover.move(resolve(masters, moves), listener);
        }
    }

    private static List<SlotMover.Move> resolve(List<Server> masters, List<SlotBalancer.Move> moves) {
        return moves.stream()
                .map(move -> new SlotMover.Move(move.slot(), masters.get(move.to())))
                .toList();
    }
}
