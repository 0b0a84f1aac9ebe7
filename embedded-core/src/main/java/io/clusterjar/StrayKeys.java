package io.clusterjar;

import io.clusterjar.base.Bytes;
import io.clusterjar.node.NodeInside;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/**
 * Returns the keys of a failed or cancelled migration to the slot's owner. Keys move within one safepoint, so that no
 * client misses or recreates one. Used by one thread, never an event loop.
 */
final class StrayKeys {
    /** The same timeout as in {@link SlotMover}. */
    private static final Duration PATIENCE = Duration.ofSeconds(70);

    private static final byte[] DEL = Bytes.latin1("DEL");

    private final EmbeddedCluster cluster;

    StrayKeys(EmbeddedCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the moves whose slot has an unfinished migration to a different target. */
    List<SlotMover.Move> find(List<SlotMover.Move> moves) {
        return cluster.query(() -> {
            List<ClusterNode> masters = cluster.masters();
            return moves.stream().filter(move -> isElsewhere(move, masters)).toList();
        });
    }

    private boolean isElsewhere(SlotMover.Move move, List<ClusterNode> masters) {
        ClusterNode owner = cluster.masterOfSlot(move.slot());
        return !strays(move, owner, masters).isEmpty()
                || owner.isRunning()
                        && inside(owner).openSlots().get(move.slot())
                        && !inside(owner).isMigrating(move.slot(), move.target().id());
    }

    /** Returns the masters, other than owner and target, that import the slot or hold some of its keys. */
    private static List<ClusterNode> strays(SlotMover.Move move, ClusterNode owner, List<ClusterNode> masters) {
        return masters.stream()
                .filter(master -> master != owner
                        && master != move.target()
                        && !master.member().owns(move.slot())
                        && (inside(master).keysIn(move.slot()) > 0
                                || inside(master).openSlots().get(move.slot())))
                .toList();
    }

    /**
     * Returns the keys of these slots to their owners.
     *
     * @throws ClusterjarException if a node that is not running may hold some of the keys
     */
    void bringHome(List<SlotMover.Move> moves) {
        int done = 0;
        int ready = 0;
        while (done < moves.size()) {
            int end = Math.min(moves.size(), done + SlotMover.EMPTY_AT_ONCE);
            while (ready < end) {
                requireReady(moves.get(ready++));
            }
            done += bringSomeHome(moves.subList(done, end));
        }
    }

    private void requireReady(SlotMover.Move move) {
        ClusterNode owner = cluster.masterOfSlot(move.slot());
        requireNoneOutOfReach(move, owner);
        if (cluster.query(() -> !strays(move, owner, cluster.masters()).isEmpty())) {
            cluster.await().atMost(PATIENCE).node(owner).isClusterOk();
        }
    }

    /** Processes moves up to and including the first with stray keys, and returns their number. */
    private int bringSomeHome(List<SlotMover.Move> moves) {
        int[] done = new int[1];
        SlotMover.atOnce(cluster, () -> {
            boolean hadKeys = false;
            while (!hadKeys && done[0] < moves.size()) {
                hadKeys = isBroughtHomeWithKeys(moves.get(done[0]));
                done[0]++;
            }
        });
        return done[0];
    }

    private boolean isBroughtHomeWithKeys(SlotMover.Move move) {
        ClusterNode owner = cluster.masterOfSlot(move.slot());
        requireNoneOutOfReach(move, owner); // a node may have gone down since the first check
        boolean hadKeys = false;
        for (ClusterNode stray : strays(move, owner, cluster.masters())) {
            hadKeys |= inside(stray).keysIn(move.slot()) > 0;
            bringHome(move.slot(), owner, stray);
        }
        if (owner == move.target()) {
            SlotMover.setSlot(owner, move.slot(), "STABLE");
        }
        return hadKeys;
    }

    private void requireNoneOutOfReach(SlotMover.Move move, ClusterNode owner) {
        SlotMover.requireServing(owner);
        for (ClusterNode node : cluster.nodes()) {
            if (node != move.target()
                    && !node.isRunning()
                    && cluster.query(
                            () -> inside(owner).slotsLeftWith(node.id()).get(move.slot()))) {
                throw new ClusterjarException(
                        node.name() + " is " + node.condition() + " and may hold the only copy of keys in slot "
                                + move.slot() + ". Restart or resume it, or wait for a failover.\n"
                                + cluster.describe());
            }
        }
    }

    private void bringHome(int slot, ClusterNode owner, ClusterNode stray) {
        SlotMover.setSlot(stray, slot, "NODE", owner.id());
        SlotMover.setSlot(stray, slot, "IMPORTING", owner.id()); // until its keys are removed
        SlotMover.setSlot(owner, slot, "STABLE"); // a migrating owner rejects missing keys
        List<byte[]> keys = inside(stray).someKeysIn(slot, Integer.MAX_VALUE);
        boolean isHome = false;
        try {
            for (byte[] key : keys) {
                if (!inside(owner).has(key)) { // the owner's copy is newer
                    copy(stray, owner, key);
                }
            }
            isHome = true;
        } finally {
            if (!isHome) {
                SlotMover.setSlot(owner, slot, "MIGRATING", stray.id()); // keeps the remaining keys reachable
            }
        }
        for (byte[] key : keys) {
            cluster.launcher().lives().carryOut(stray.member(), DEL, key);
        }
        SlotMover.setSlot(stray, slot, "STABLE");
    }

    private void copy(ClusterNode from, ClusterNode to, byte[] key) {
        byte[][] words = inside(from).restoration(key);
        if (words.length == 0) {
            return;
        }
        byte[] reply = cluster.launcher().lives().administer(to.member(), words);
        if (reply[0] == '-') {
            String error = new String(reply, 1, reply.length - 1, StandardCharsets.UTF_8).strip();
            throw new ClusterjarException(to.name() + " cannot take keys back from " + from.name() + ": " + error);
        }
    }

    private static NodeInside inside(ClusterNode node) {
        return node.member().node().inside();
    }
}
