package io.clusterjar.internal.reshard;

import io.clusterjar.ClusterjarException;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Returns the keys of a failed or cancelled migration to the slot's owner. Keys move within one safepoint, so that no
 * client misses or recreates one. Used by one thread, never an event loop.
 */
final class MigrationRollback {
    private static final byte[] DEL = Bytes.latin1("DEL");

    private final Deployment cluster;

    MigrationRollback(Deployment cluster) {
        this.cluster = cluster;
    }

    /** Returns the moves whose slot has an unfinished migration to a different target. */
    List<SlotMover.Move> findConflicts(List<SlotMover.Move> moves) {
        return cluster.query(() -> {
            List<Server> masters = cluster.masters();
            return moves.stream().filter(move -> hasConflict(move, masters)).toList();
        });
    }

    private boolean hasConflict(SlotMover.Move move, List<Server> masters) {
        SlotMigration migration = new SlotMigration(move.slot());
        Server owner = cluster.masterOfSlot(move.slot());
        return !otherImporters(move, owner, masters).isEmpty()
                || owner.isRunning() && migration.isOpen(owner) && !migration.isMigrating(owner, move.target());
    }

    /** Returns the masters, other than owner and target, that import the slot or hold some of its keys. */
    private static List<Server> otherImporters(SlotMover.Move move, Server owner, List<Server> masters) {
        SlotMigration migration = new SlotMigration(move.slot());
        List<Server> importers = new ArrayList<>(0);
        for (Server master : masters) {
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
        Server owner = cluster.masterOfSlot(move.slot());
        requireHoldersRunning(move, owner);
        if (cluster.query(() -> !otherImporters(move, owner, cluster.masters()).isEmpty())) {
            SlotMover.awaitClusterOk(cluster, owner);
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
        Server owner = cluster.masterOfSlot(move.slot());
        requireHoldersRunning(move, owner); // a node may have gone down since the first check
        SlotMigration migration = new SlotMigration(move.slot());
        boolean hadKeys = false;
        for (Server importer : otherImporters(move, owner, cluster.masters())) {
            hadKeys |= migration.keyCount(importer) > 0;
            returnKeys(migration, owner, importer);
        }
        if (owner == move.target()) {
            migration.stabilise(owner);
        }
        return hadKeys;
    }

    private void requireHoldersRunning(SlotMover.Move move, Server owner) {
        SlotMover.requireRunningMaster(owner);
        for (Server node : cluster.nodes()) {
            if (node != move.target()
                    && !node.isRunning()
                    && cluster.query(
                            () -> owner.inspector().slotsStrandedAt(node.id()).get(move.slot()))) {
                throw new ClusterjarException(node.name() + " is " + node.stateText()
                        + " and may hold the only copy of keys in slot "
                        + move.slot() + ". Restart or resume it, or wait for a failover.\n"
                        + cluster.summary());
            }
        }
    }

    private void returnKeys(SlotMigration migration, Server owner, Server importer) {
        migration.reimport(importer, owner);
        migration.stabilise(owner);
        List<byte[]> keys = migration.keys(importer, Integer.MAX_VALUE);
        boolean copied = false;
        try {
            for (byte[] key : keys) {
                if (!owner.inspector().hasKey(key)) { // the owner's copy is newer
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
            cluster.launcher().lifecycle().executeInternal(importer.managedNode(), DEL, key);
            importer.inspector().history().onKeyDropped(key);
        }
        migration.stabilise(importer);
    }

    private void copy(Server from, Server to, byte[] key) {
        byte[][] args = from.inspector().restoreCommand(key);
        if (args.length == 0) {
            return;
        }
        byte[] reply = cluster.launcher().lifecycle().administer(to.managedNode(), args);
        if (reply[0] == '-') {
            String error = new String(reply, 1, reply.length - 1, StandardCharsets.UTF_8).strip();
            throw new ClusterjarException(to.name() + " cannot take keys back from " + from.name() + ": " + error);
        }
        to.inspector().history().onKeyReturned(key);
    }
}
