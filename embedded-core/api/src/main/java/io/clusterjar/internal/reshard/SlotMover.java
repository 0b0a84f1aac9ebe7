package io.clusterjar.internal.reshard;

import io.clusterjar.ClusterjarException;
import io.clusterjar.ReshardProgress;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.util.CleanupSteps;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.InProcessConnections;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.launch.NodeLifecycle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * Drives {@link SlotMigration}s from a blocking call, and throws if a step fails. A repeated call resumes the migration.
 * Used by one thread, never an event loop.
 */
public final class SlotMover implements AutoCloseable {
    /** Longer than the MIGRATE timeout, unless the node's clock is slow. */
    static final Duration REPLY_TIMEOUT = Duration.ofSeconds(70);

    static final int KEY_BATCH_SIZE = 100;
    /** The maximum number of empty slots to move in one safepoint. */
    static final int SLOT_BATCH_SIZE = 64;

    /** A slot and its new owner. */
    record Move(int slot, Server target) {}

    private final Deployment cluster;
    private final InProcessConnections links;
    private final MigrationRollback rollback;
    private long keys;

    public SlotMover(Deployment cluster) {
        this.cluster = cluster;
        this.links = InProcessConnections.administrative(cluster.launcher());
        this.rollback = new MigrationRollback(cluster);
    }

    public long keys() {
        return keys;
    }

    /** Migrates slots to one target, like {@link #move}. */
    public ReshardProgress moveTo(Server target, List<Integer> slots, Consumer<ReshardProgress> listener) {
        return move(slots.stream().map(slot -> new Move(slot, target)).toList(), listener);
    }

    /** Completes the migrations in order, and calls the listener after each slot. */
    ReshardProgress move(List<Move> moves, Consumer<ReshardProgress> listener) {
        cancelConflicting(moves);
        reopenAfterFailover(moves);
        int done = 0;
        while (done < moves.size()) {
            int next = step(moves, done);
            while (done < next) {
                done++;
                listener.accept(new ReshardProgress(done, moves.size(), keys));
            }
        }
        return new ReshardProgress(done, moves.size(), keys);
    }

    /**
     * Completes the migrations, several at a time where possible; see {@link SlotPipeline}. In virtual time they run one
     * at a time, so that a seed keeps its trace.
     */
    ReshardProgress movePipelined(List<Move> moves) {
        if (!cluster.launcher().runtime().followsRealTime()) {
            return move(moves, _ -> {});
        }
        cancelConflicting(moves);
        reopenAfterFailover(moves);
        int done = 0;
        while (done < moves.size()) {
            SlotPipeline pipeline = new SlotPipeline(cluster, links, moves.subList(done, moves.size()));
            int completed = pipeline.run();
            keys += pipeline.keys();
            done = completed > 0 ? done + completed : step(moves, done);
        }
        return new ReshardProgress(done, moves.size(), keys);
    }

    /** Moves empty slots, or the keys of the first slot. Returns the index of the first unfinished move. */
    private int step(List<Move> moves, int first) {
        int next = moveEmpty(moves, first);
        if (next == first) {
            Move move = moves.get(first);
            moveAll(move.slot, move.target); // the next step finds the slot empty, unless a client writes to it
        }
        return next;
    }

    /** Cancels migrations of these slots to other targets and returns their keys to the owners. */
    private void cancelConflicting(List<Move> moves) {
        rollback.rollBack(rollback.findConflicts(moves));
    }

    /**
     * Reopens the slots that a target still imports from a former owner. The target ignores gossip about them, so it
     * reports the cluster as down and rejects every key until all of them are corrected.
     */
    private void reopenAfterFailover(List<Move> moves) {
        List<Move> stale = cluster.query(
                () -> moves.stream().filter(this::importsFromFormerOwner).toList());
        if (!stale.isEmpty()) {
            runBatch(cluster, () -> stale.forEach(move -> open(move.slot, owner(move.slot), move.target)));
        }
    }

    private boolean importsFromFormerOwner(Move move) {
        SlotMigration migration = new SlotMigration(move.slot);
        return move.target.isRunning()
                && migration.isOpen(move.target)
                && owner(move.slot) != move.target
                && !migration.knowsOwner(move.target, owner(move.slot));
    }

    /** Moves empty slots and opens the first one that has keys. Returns the index of the first unfinished move. */
    private int moveEmpty(List<Move> moves, int first) {
        int[] next = {first};
        runBatch(cluster, () -> {
            int last = Math.min(moves.size(), first + SLOT_BATCH_SIZE);
            while (next[0] < last && tryMoveEmpty(moves.get(next[0]))) {
                next[0]++;
            }
        });
        return next[0];
    }

    /** Runs several commands in one safepoint, so that each node saves its configuration only once. */
    static void runBatch(Deployment cluster, Runnable commands) {
        cluster.atSafepoint(() -> {
            NodeLifecycle lifecycle = cluster.launcher().lifecycle();
            List<ManagedNode> all =
                    cluster.runningNodes().stream().map(Server::managedNode).toList();
            CleanupSteps steps = new CleanupSteps();
            steps.run(() -> {
                all.forEach(managedNode -> lifecycle.setBatching(managedNode, true));
                commands.run();
            });
            all.forEach(managedNode -> steps.run(() -> lifecycle.setBatching(managedNode, false)));
            steps.rethrow();
        });
    }

    private boolean tryMoveEmpty(Move move) {
        SlotMigration migration = new SlotMigration(move.slot);
        Server source = owner(move.slot);
        if (source != move.target) {
            open(move.slot, source, move.target);
            if (migration.keyCount(source) > 0) {
                return false;
            }
            assign(move.slot, move.target);
        }
        migration.announce(move.target, List.of(source));
        migration.announce(
                move.target,
                cluster.masters().stream().filter(master -> master != source).toList());
        return true;
    }

    /** Marks the slot as importing on the target and as migrating on the source. */
    public void open(int slot, Server target) {
        cancelConflicting(List.of(new Move(slot, target)));
        Server source = owner(slot);
        if (source != target) {
            open(slot, source, target);
        }
    }

    private void open(int slot, Server source, Server target) {
        requireRunningMaster(source);
        requireRunningMaster(target);
        new SlotMigration(slot).alignAndOpen(source, target);
    }

    public void moveHalf(int slot, Server target) {
        Server source = owner(slot);
        if (source != target) {
            List<byte[]> all = new ArrayList<>(keysOf(source, slot, Integer.MAX_VALUE));
            all.sort(Arrays::compareUnsigned);
            migrate(source, target, all.subList(0, all.size() / 2));
        }
    }

    public void moveAll(int slot, Server target) {
        Server source = owner(slot);
        if (source == target) {
            return;
        }
        for (List<byte[]> batch = keysOf(source, slot, KEY_BATCH_SIZE);
                !batch.isEmpty();
                batch = keysOf(source, slot, KEY_BATCH_SIZE)) {
            migrate(source, target, batch);
        }
    }

    private void migrate(Server source, Server target, List<byte[]> all) {
        for (int from = 0; from < all.size(); from += KEY_BATCH_SIZE) {
            List<byte[]> batch = all.subList(from, Math.min(all.size(), from + KEY_BATCH_SIZE));
            requireRunningMaster(source);
            requireRunningMaster(target);
            awaitClusterOk(cluster, target);
            RespValue reply = InternalCalls.call(
                    () -> links.call(source.managedNode(), REPLY_TIMEOUT, SlotMigration.migrateCommand(target, batch)));
            requireMigrated(reply, source, target);
            keys += batch.size();
        }
    }

    /** Waits until the target accepts keys. It may have just recovered. */
    static void awaitClusterOk(Deployment cluster, Server target) {
        cluster.await()
                .atMost(REPLY_TIMEOUT)
                .waitFor(
                        target.name() + " to report cluster_state:ok",
                        () -> target.isRunning() && target.isClusterOk());
    }

    static void requireMigrated(RespValue reply, Server source, Server target) {
        if (reply instanceof RespValue.ErrorReply error) {
            throw new ClusterjarException(
                    source.name() + " cannot migrate keys to " + target.name() + ": " + error.text());
        }
    }

    public void assign(int slot, Server target) {
        requireRunningMaster(target);
        new SlotMigration(slot).assign(target);
    }

    private Server owner(int slot) {
        return cluster.masterOfSlot(slot);
    }

    private List<byte[]> keysOf(Server node, int slot, int maxKeys) {
        return cluster.query(() -> new SlotMigration(slot).keys(node, maxKeys));
    }

    static void requireRunningMaster(Server node) {
        if (!node.isRunning() || !node.isMaster()) {
            throw new ClusterjarException(node.name() + " is " + (node.isRunning() ? "a replica now" : node.stateText())
                    + "; slots can only migrate between running masters\n"
                    + node.deployment().summary());
        }
    }

    @Override
    public void close() {
        links.close();
    }
}
