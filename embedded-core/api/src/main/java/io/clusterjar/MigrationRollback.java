package io.clusterjar;

import io.clusterjar.engine.node.NodeInspector;
import io.clusterjar.engine.util.Bytes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/**
 * Returns the keys of a failed or cancelled migration to the slot's owner. Keys move within one safepoint, so that no
 * client misses or recreates one. Used by one thread, never an event loop.
 */
final class MigrationRollback {
    /** The same timeout as in {@link SlotMover}. */
    private static final Duration TIMEOUT = Duration.ofSeconds(70);

    private static final byte[] DEL = Bytes.latin1("DEL");

    private final EmbeddedCluster cluster;

    MigrationRollback(EmbeddedCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the moves whose slot has an unfinished migration to a different target. */
    List<SlotMover.Move> findConflicts(List<SlotMover.Move> moves) {
        return cluster.query(() -> {
            List<ClusterNode> masters = cluster.masters();
            return moves.stream().filter(move -> hasConflict(move, masters)).toList();
        });
    }

    private boolean hasConflict(SlotMover.Move move, List<ClusterNode> masters) {
        ClusterNode owner = cluster.masterOfSlot(move.slot());
        return !otherImporters(move, owner, masters).isEmpty()
                || owner.isRunning()
                        && inspector(owner).openSlots().get(move.slot())
                        && !inspector(owner)
                                .isMigrating(move.slot(), move.target().id());
    }

    /** Returns the masters, other than owner and target, that import the slot or hold some of its keys. */
    private static List<ClusterNode> otherImporters(SlotMover.Move move, ClusterNode owner, List<ClusterNode> masters) {
        return masters.stream()
                .filter(master -> master != owner
                        && master != move.target()
                        && !master.managedNode().owns(move.slot())
                        && (inspector(master).countKeysInSlot(move.slot()) > 0
                                || inspector(master).openSlots().get(move.slot())))
                .toList();
    }

    /**
     * Returns the keys of these slots to their owners.
     *
     * @throws ClusterjarException if a node that is not running may hold some of the keys
     */
    void rollBack(List<SlotMover.Move> moves) {
        int done = 0;
        int ready = 0;
        while (done < moves.size()) {
            int end = Math.min(moves.size(), done + SlotMover.SLOT_BATCH_SIZE);
            while (ready < end) {
                requireReady(moves.get(ready++));
            }
            done += rollBackBatch(moves.subList(done, end));
        }
    }

    private void requireReady(SlotMover.Move move) {
        ClusterNode owner = cluster.masterOfSlot(move.slot());
        requireHoldersRunning(move, owner);
        if (cluster.query(() -> !otherImporters(move, owner, cluster.masters()).isEmpty())) {
            cluster.await().atMost(TIMEOUT).node(owner).isClusterOk();
        }
    }

    /** Processes moves up to and including the first with stray keys, and returns their number. */
    private int rollBackBatch(List<SlotMover.Move> moves) {
        int[] done = new int[1];
        SlotMover.runBatch(cluster, () -> {
            boolean hadKeys = false;
            while (!hadKeys && done[0] < moves.size()) {
                hadKeys = rollBackSlot(moves.get(done[0]));
                done[0]++;
            }
        });
        return done[0];
    }

    private boolean rollBackSlot(SlotMover.Move move) {
        ClusterNode owner = cluster.masterOfSlot(move.slot());
        requireHoldersRunning(move, owner); // a node may have gone down since the first check
        boolean hadKeys = false;
        for (ClusterNode importer : otherImporters(move, owner, cluster.masters())) {
            hadKeys |= inspector(importer).countKeysInSlot(move.slot()) > 0;
            returnKeys(move.slot(), owner, importer);
        }
        if (owner == move.target()) {
            SlotMover.setSlot(owner, move.slot(), "STABLE");
        }
        return hadKeys;
    }

    private void requireHoldersRunning(SlotMover.Move move, ClusterNode owner) {
        SlotMover.requireRunningMaster(owner);
        for (ClusterNode node : cluster.nodes()) {
            if (node != move.target()
                    && !node.isRunning()
                    && cluster.query(
                            () -> inspector(owner).slotsStrandedAt(node.id()).get(move.slot()))) {
                throw new ClusterjarException(
                        node.name() + " is " + node.stateText() + " and may hold the only copy of keys in slot "
                                + move.slot() + ". Restart or resume it, or wait for a failover.\n"
                                + cluster.describe());
            }
        }
    }

    private void returnKeys(int slot, ClusterNode owner, ClusterNode importer) {
        SlotMover.setSlot(importer, slot, "NODE", owner.id());
        SlotMover.setSlot(importer, slot, "IMPORTING", owner.id()); // until its keys are removed
        SlotMover.setSlot(owner, slot, "STABLE"); // a migrating owner rejects missing keys
        List<byte[]> keys = inspector(importer).keysInSlot(slot, Integer.MAX_VALUE);
        boolean copied = false;
        try {
            for (byte[] key : keys) {
                if (!inspector(owner).hasKey(key)) { // the owner's copy is newer
                    copy(importer, owner, key);
                }
            }
            copied = true;
        } finally {
            if (!copied) {
                SlotMover.setSlot(owner, slot, "MIGRATING", importer.id()); // keeps the remaining keys reachable
            }
        }
        for (byte[] key : keys) {
            cluster.launcher().lifecycle().executeInternal(importer.managedNode(), DEL, key);
        }
        SlotMover.setSlot(importer, slot, "STABLE");
    }

    private void copy(ClusterNode from, ClusterNode to, byte[] key) {
        byte[][] args = inspector(from).restoreCommand(key);
        if (args.length == 0) {
            return;
        }
        byte[] reply = cluster.launcher().lifecycle().administer(to.managedNode(), args);
        if (reply[0] == '-') {
            String error = new String(reply, 1, reply.length - 1, StandardCharsets.UTF_8).strip();
            throw new ClusterjarException(to.name() + " cannot take keys back from " + from.name() + ": " + error);
        }
    }

    private static NodeInspector inspector(ClusterNode node) {
        return node.managedNode().redisNode().inspector();
    }
}
