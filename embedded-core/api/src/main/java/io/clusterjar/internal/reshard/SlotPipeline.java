package io.clusterjar.internal.reshard;

import io.clusterjar.NodeState;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.util.CleanupSteps;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.InProcessConnections;
import java.util.ArrayList;
import java.util.List;

/**
 * Migrates consecutive slots from one source to one target, several at a time. The commands are those of
 * {@link SlotMigration}, but a window of slots shares each safepoint, {@code nodes.conf} write and broadcast, and their
 * {@code MIGRATE} commands are pipelined. The nodes serve clients between the steps.
 *
 * <p>It runs only while no fault is active, so that a test that injects one finds a single open slot. Used once, by one
 * thread, never an event loop.
 */
final class SlotPipeline {
    /** The maximum number of open slots. */
    static final int WINDOW_SLOTS = 128;
    /** No further {@code MIGRATE} joins a pipeline that has this many keys, because writes wait during each. */
    static final int PIPELINE_KEYS = 1000;

    /** The keys of one {@code MIGRATE} command. A full batch may leave keys of its slot on the source. */
    private record Batch(int moveIndex, List<byte[]> keys) {
        boolean isFull() {
            return keys.size() == SlotMover.KEY_BATCH_SIZE;
        }
    }

    private final Deployment cluster;
    private final InProcessConnections links;
    private final List<SlotMover.Move> moves;
    private final Server source;
    private final Server target;
    /** The keys of the next {@code MIGRATE} commands. */
    private final List<Batch> batches = new ArrayList<>();

    /** The index of the first move whose new owner some masters may not know yet. */
    private int announced;
    /** The index of the first unfinished move. */
    private int done;
    /** The index after the last slot that {@code MIGRATE} has emptied. The open slots before it are empty too. */
    private int emptied;
    /** The index after the last open slot. */
    private int opened;

    private boolean stopped;
    private long keys;

    /** Prepares to migrate the longest prefix of {@code moves} that has one source and one target. */
    SlotPipeline(Deployment cluster, InProcessConnections links, List<SlotMover.Move> moves) {
        this.cluster = cluster;
        this.links = links;
        this.moves = moves;
        this.source = cluster.masterOfSlot(moves.getFirst().slot());
        this.target = moves.getFirst().target();
    }

    long keys() {
        return keys;
    }

    /** Returns the number of completed moves. It stops early if a fault is injected or the topology changes. */
    int run() {
        CleanupSteps steps = new CleanupSteps();
        steps.run(() -> {
            while (!stopped) {
                SlotMover.runBatch(cluster, this::advanceWindow);
                migrateBatches();
            }
        });
        if (announced < opened) {
            steps.run(() -> SlotMover.runBatch(cluster, this::closeWindow));
        }
        steps.rethrow();
        return done;
    }

    /** Assigns the slots that have been emptied, opens further slots and selects the keys to move next. */
    private void advanceWindow() {
        batches.clear();
        if (!areBothMasters() || !cluster.faultRegistry().active().isEmpty() || !isWindowIntact()) {
            stopped = true;
            return;
        }
        announceCompleted();
        while (done < opened && migration(done).keyCount(source) == 0) {
            complete(migration(done));
            done++;
        }
        while (opened < moves.size() && opened - done < WINDOW_SLOTS && belongsToRun(moves.get(opened))) {
            migration(opened++).alignAndOpen(source, target);
        }
        int selected = 0;
        for (int i = done; i < opened && selected < PIPELINE_KEYS; i++) {
            Batch batch = new Batch(i, migration(i).keys(source, SlotMover.KEY_BATCH_SIZE));
            if (!batch.keys().isEmpty()) {
                batches.add(batch);
                selected += batch.keys().size();
            }
            if (batch.isFull()) {
                break; // at most one slot has keys on both nodes, so a failure leaves only that one open
            }
        }
        stopped = done == opened;
    }

    private void migrateBatches() {
        if (batches.isEmpty()) {
            return;
        }
        SlotMover.awaitClusterOk(cluster, target);
        List<byte[][]> commands = SlotMigration.migrateCommands(
                target, batches.stream().map(Batch::keys).toList());
        List<RespValue> replies = new ArrayList<>(commands.size());
        try {
            InternalCalls.run(() -> links.pipeline(source.managedNode(), SlotMover.REPLY_TIMEOUT, commands, replies));
        } finally {
            for (int i = 0; i < replies.size() && !(replies.get(i) instanceof RespValue.ErrorReply); i++) {
                Batch batch = batches.get(i);
                keys += batch.keys().size();
                if (!batch.isFull()) {
                    emptied = batch.moveIndex() + 1;
                }
            }
        }
        replies.forEach(reply -> SlotMover.requireMigrated(reply, source, target));
    }

    /**
     * Announces the last slots. After an interruption, it also closes each slot whose keys are all on one node, except
     * that the first unfinished slot stays open.
     */
    private void closeWindow() {
        if (target.isRunning() && target.isMaster()) {
            if (source.state() == NodeState.DOWN) {
                assignEmptied();
            }
            announceCompleted();
        }
        boolean keepOpen = true;
        for (int i = done; i < opened && areBothMasters(); i++) {
            SlotMigration migration = migration(i);
            if (!migration.isOwner(source) || !migration.isMigrating(source, target) || !migration.isOpen(target)) {
                continue; // a restart or another operator has changed the slot
            }
            if (migration.keyCount(source) == 0 && migration.keyCount(target) > 0) {
                complete(migration);
                migration.announceWhereUnknown(target, cluster.masters());
            } else if (keepOpen) {
                keepOpen = false;
            } else if (migration.keyCount(target) == 0) {
                migration.stabilise(source);
                migration.stabilise(target);
            }
        }
    }

    /** Assigns the slots that a crashed source had emptied. Its successor would report their keys as missing. */
    private void assignEmptied() {
        while (done < emptied
                && belongsToRun(moves.get(done))
                && migration(done).isOpen(target)) {
            migration(done++).assign(target);
        }
    }

    private void complete(SlotMigration migration) {
        migration.assign(target);
        migration.announce(target, List.of(source));
    }

    /** Informs the masters that the target's broadcast has not reached since the last step. Usually there are none. */
    private void announceCompleted() {
        List<Server> others = new ArrayList<>(cluster.masters());
        others.remove(source);
        for (; announced < done; announced++) {
            SlotMigration migration = migration(announced);
            if (migration.isOwner(target)) {
                migration.announceWhereUnknown(target, others);
            }
        }
    }

    private boolean areBothMasters() {
        return source != target && source.isRunning() && source.isMaster() && target.isRunning() && target.isMaster();
    }

    /** Returns false if a node has lost the state of an open slot since the last step. */
    private boolean isWindowIntact() {
        for (int i = done; i < opened; i++) {
            SlotMigration migration = migration(i);
            if (!migration.isOwner(source) || !migration.isOpen(source) || !migration.isOpen(target)) {
                return false;
            }
        }
        return true;
    }

    private boolean belongsToRun(SlotMover.Move move) {
        return move.target() == target && cluster.masterOfSlot(move.slot()) == source;
    }

    private SlotMigration migration(int index) {
        return new SlotMigration(moves.get(index).slot());
    }
}
