package io.clusterjar.internal.reshard;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.Internals;
import io.clusterjar.internal.report.InlineState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Returns the keys of a failed or cancelled migration to the slot's owner. Keys move within one safepoint, so that no
 * client misses or recreates one. Used by one thread, never an event loop.
 */
final class MigrationRollback {
    private static final byte[] DEL = Bytes.latin1("DEL");

    private final EmbeddedCluster cluster;

    MigrationRollback(EmbeddedCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the moves whose slot has an unfinished migration to a different target. */
    List<SlotMover.Move> findConflicts(List<SlotMover.Move> moves) {
        return cluster.atOneMoment(() -> {
            List<ClusterNode> masters = cluster.masters();
            return moves.stream().filter(move -> hasConflict(move, masters)).toList();
        });
    }

    private boolean hasConflict(SlotMover.Move move, List<ClusterNode> masters) {
        SlotMigration migration = new SlotMigration(move.slot());
        ClusterNode owner = cluster.masterOfSlot(move.slot());
        return !otherImporters(move, owner, masters).isEmpty()
                || owner.isRunning() && migration.isOpen(owner) && !migration.isMigrating(owner, move.target());
    }

    /** Returns the masters, other than owner and target, that import the slot or hold some of its keys. */
    private static List<ClusterNode> otherImporters(SlotMover.Move move, ClusterNode owner, List<ClusterNode> masters) {
        SlotMigration migration = new SlotMigration(move.slot());
        List<ClusterNode> importers = new ArrayList<>(0);
        for (ClusterNode master : masters) {
            if (master != owner
                    && master != move.target()
                    && !migration.isOwner(master)
                    && (migration.keyCount(master) > 0 || migration.isOpen(master))) {
                importers.add(master);
            }
        }
        return importers;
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
        if (cluster.atOneMoment(
                () -> !otherImporters(move, owner, cluster.masters()).isEmpty())) {
            cluster.await().atMost(SlotMover.REPLY_TIMEOUT).node(owner).isClusterOk();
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
        SlotMigration migration = new SlotMigration(move.slot());
        boolean hadKeys = false;
        for (ClusterNode importer : otherImporters(move, owner, cluster.masters())) {
            hadKeys |= migration.keyCount(importer) > 0;
            returnKeys(migration, owner, importer);
        }
        if (owner == move.target()) {
            migration.stabilise(owner);
        }
        return hadKeys;
    }

    private void requireHoldersRunning(SlotMover.Move move, ClusterNode owner) {
        SlotMover.requireRunningMaster(owner);
        for (ClusterNode node : cluster.nodes()) {
            if (node != move.target()
                    && !node.isRunning()
                    && cluster.atOneMoment(() -> SlotMigration.inspector(owner)
                            .slotsStrandedAt(node.id())
                            .get(move.slot()))) {
                throw InternalCalls.failure(node.name() + " is " + Internals.stateText(node)
                        + " and may hold the only copy of keys in slot "
                        + move.slot() + ". Restart or resume it, or wait for a failover.\n"
                        + InlineState.of(cluster));
            }
        }
    }

    private void returnKeys(SlotMigration migration, ClusterNode owner, ClusterNode importer) {
        migration.reimport(importer, owner);
        migration.stabilise(owner);
        List<byte[]> keys = migration.keys(importer, Integer.MAX_VALUE);
        boolean copied = false;
        try {
            for (byte[] key : keys) {
                if (!SlotMigration.inspector(owner).hasKey(key)) { // the owner's copy is newer
                    copy(importer, owner, key);
                }
            }
            copied = true;
        } finally {
            if (!copied) {
                migration.markMigrating(owner, importer); // keeps the remaining keys reachable
            }
        }
        for (byte[] key : keys) {
            Internals.launcher(cluster).lifecycle().executeInternal(Internals.managedNode(importer), DEL, key);
            SlotMigration.inspector(importer).history().onKeyDropped(key);
        }
        migration.stabilise(importer);
    }

    private void copy(ClusterNode from, ClusterNode to, byte[] key) {
        byte[][] args = SlotMigration.inspector(from).restoreCommand(key);
        if (args.length == 0) {
            return;
        }
        byte[] reply = Internals.launcher(cluster).lifecycle().administer(Internals.managedNode(to), args);
        if (reply[0] == '-') {
            String error = new String(reply, 1, reply.length - 1, StandardCharsets.UTF_8).strip();
            throw InternalCalls.failure(to.name() + " cannot take keys back from " + from.name() + ": " + error);
        }
        SlotMigration.inspector(to).history().onKeyReturned(key);
    }
}
