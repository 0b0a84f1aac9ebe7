package io.clusterjar;

import io.clusterjar.launch.Launcher;
import io.clusterjar.launch.LinkAccess;
import io.clusterjar.launch.Member;
import io.clusterjar.node.NodeInside;
import io.clusterjar.slot.SlotSet;
import io.clusterjar.slot.Slots;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Adds and removes cluster nodes and rebalances slots. */
final class Operator {
    private final EmbeddedCluster cluster;
    private final Launcher launcher;

    Operator(EmbeddedCluster cluster) {
        this.cluster = cluster;
        this.launcher = cluster.launcher();
    }

    /** Adds a replica of {@code master}, or a new master if it is null. */
    ClusterNode add(@Nullable ClusterNode master) {
        if (cluster.nodes().size() >= EmbeddedClusterBuilder.MAX_NODES) {
            throw new ClusterjarException("Cannot add a node: the cluster already has the maximum of "
                    + EmbeddedClusterBuilder.MAX_NODES + " nodes");
        }
        if (master != null) {
            requireTime("synchronise a replica");
        }
        ClusterNode[] added = new ClusterNode[1];
        Behind.atSafepoint(launcher, () -> {
            if (master != null) {
                requireRunningMaster(master);
            }
            try {
                Member member = launcher.add(master == null ? null : master.member());
                added[0] = (ClusterNode) cluster.serverOf(member);
            } catch (java.io.UncheckedIOException | LinkAccess.RejectedLinkException e) {
                throw new StartFailedException("The new node cannot start: " + e.getMessage(), e);
            }
            cluster.lookWhoIsThere();
        });
        if (master != null) {
            cluster.await().standing(added[0].name() + " is in sync with " + master.name(), () -> isInSync(added[0]));
            cluster.announce();
        }
        return added[0];
    }

    private void requireTime(String what) {
        if (cluster.clock().isFrozen()) {
            throw new ClusterjarException("Cannot " + what + " while the clock is frozen. Unfreeze it first.");
        }
    }

    private static void requireRunningMaster(ClusterNode master) {
        if (!master.isMaster()) {
            throw new IllegalArgumentException("master=" + master + " is a replica; pass a master");
        }
        if (!master.isRunning()) {
            throw new ClusterjarException("Cannot add a replica: " + master + " is " + master.condition());
        }
    }

    private static boolean isInSync(ClusterNode replica) {
        return replica.master().filter(replica::isLinkedTo).isPresent() && replica.replicationOffset() > 0;
    }

    /** Removes a node permanently. */
    void remove(ClusterNode node) {
        if (!cluster.nodes().contains(node)) {
            return;
        }
        List<ClusterNode> orphans = cluster.replicasOf(node);
        List<ClusterNode> staying =
                cluster.masters().stream().filter(master -> master != node).toList();
        if (staying.isEmpty()) {
            throw new IllegalArgumentException("node=" + node + " is the last master and cannot be removed");
        }
        if (!orphans.isEmpty()) {
            requireTime("reassign the replicas of " + node.name());
        }
        handBack(node);
        if (node.isRunning() && node.isMaster()) {
            List<ClusterNode> masters = cluster.masters();
            move(masters, SlotShares.giveAway(slotsOf(masters), masters.indexOf(node)), progress -> {});
        }
        requireWithoutSlots(node);
        for (ClusterNode orphan : orphans) {
            ClusterNode home = staying.stream()
                    .filter(ClusterNode::isMaster)
                    .min(Comparator.comparingInt(
                            (ClusterNode master) -> cluster.replicasOf(master).size()))
                    .orElseThrow();
            if (orphan.isRunning()) {
                Behind.atSafepoint(launcher, () -> LinkAccess.verifyReplica(orphan.member(), home.member()));
            }
            var unused = Backstage.administer(orphan, "CLUSTER", "REPLICATE", home.id());
        }
        Behind.atSafepoint(launcher, () -> {
            launcher.remove(node.member());
            cluster.lives().begun(node);
            cluster.lookWhoIsThere();
        });
        cluster.heldFor(node).forEach(Resharding::callOff);
        cluster.await()
                .standing(
                        "the replicas of " + node.name() + " are in sync with their new masters",
                        () -> orphans.stream().allMatch(orphan -> !orphan.isRunning() || isInSync(orphan)));
        cluster.announce();
    }

    /** Cancels unfinished migrations to a node and returns their keys to the slot owners. */
    private void handBack(ClusterNode node) {
        List<Integer> slots = cluster.query(() -> {
            SlotSet all = onTheirWayTo(node);
            if (node.isRunning() && node.isMaster()) {
                NodeInside inside = node.member().node().inside();
                IntStream.range(0, Slots.COUNT)
                        .filter(slot -> inside.keysIn(slot) > 0
                                || inside.openSlots().get(slot) && cluster.masterOfSlotOrNull(slot) != null)
                        .forEach(all::set);
                all.removeAll(node.member().node().ownSlots());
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
    private SlotSet onTheirWayTo(ClusterNode node) {
        SlotSet held = new SlotSet();
        cluster.heldFor(node).forEach(resharding -> resharding.slots().forEach(held::set));
        SlotSet all = new SlotSet();
        SlotSet elsewhere = new SlotSet();
        String id = node.id();
        for (ClusterNode master : cluster.masters()) {
            NodeInside inside = master.member().node().inside();
            SlotSet open = inside.openSlots();
            for (int slot = open.next(0); slot >= 0; slot = open.next(slot + 1)) {
                if (inside.isMigrating(slot, id)) {
                    all.set(slot);
                } else if (master.member().owns(slot)) {
                    elsewhere.set(slot);
                }
            }
            for (int slot = held.next(0); slot >= 0; slot = held.next(slot + 1)) {
                if (inside.keysIn(slot) > 0 && !master.member().owns(slot)) {
                    all.set(slot);
                }
            }
        }
        all.removeAll(elsewhere);
        return all;
    }

    private void requireWithoutSlots(ClusterNode node) {
        boolean needed = cluster.query(() -> cluster.masters().stream()
                .map(master -> master.member().node().inside())
                .anyMatch(inside -> inside.slotsOf(node.id()) > 0
                        || !node.isRunning() && !inside.slotsLeftWith(node.id()).isEmpty()));
        if (needed) {
            throw new ClusterjarException(node + " is " + node.condition()
                    + " and still owns or imports slots, so it cannot be removed. "
                    + "Restart it, or wait for a failover.\n"
                    + cluster.describe());
        }
    }

    /** Distributes the slots among the running masters by weight. */
    ReshardProgress rebalance(Map<ClusterNode, Double> weights, Consumer<ReshardProgress> hears) {
        List<ClusterNode> masters = cluster.masters();
        double[] shares = new double[masters.size()];
        boolean any = false;
        for (int i = 0; i < shares.length; i++) {
            ClusterNode master = masters.get(i);
            shares[i] = weights.getOrDefault(master, 1.0);
            if (!(shares[i] >= 0) || Double.isInfinite(shares[i])) {
                throw new IllegalArgumentException(
                        "weight=" + shares[i] + " of " + master + " must be finite and at least 0");
            }
            any |= shares[i] > 0;
        }
        weights.keySet().stream().filter(node -> !masters.contains(node)).forEach(node -> {
            throw new IllegalArgumentException("weights contains " + node + ", which is not a running master");
        });
        if (!any) {
            throw new IllegalArgumentException(
                    "weights=" + weights + " must give at least one master a positive weight");
        }
        return move(masters, SlotShares.balance(slotsOf(masters), shares), hears);
    }

    private List<SlotSet> slotsOf(List<ClusterNode> masters) {
        return cluster.query(() -> masters.stream()
                .map(master -> master.member().node().ownSlots())
                .toList());
    }

    private ReshardProgress move(
            List<ClusterNode> masters, List<SlotShares.Move> moves, Consumer<ReshardProgress> hears) {
        try (SlotMover mover = new SlotMover(cluster)) {
            return mover.move(
                    moves.stream()
                            .map(move -> new SlotMover.Move(move.slot(), masters.get(move.to())))
                            .toList(),
                    hears);
        }
    }
}
