package io.clusterjar;

import io.clusterjar.engine.node.NodeInspector;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.util.CleanupSteps;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.Internals;
import io.clusterjar.internal.launch.InProcessConnections;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.launch.NodeLifecycle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Migrates slots with the command sequence of {@code redis-cli --cluster reshard}, and can resume from any step. Used
 * by one thread, never an event loop.
 */
final class SlotMover implements AutoCloseable {
    /**
     * The timeout that redis-cli uses, in cluster time. Data from a {@code MIGRATE} that timed out can still arrive and
     * overwrite the data of a later one.
     */

    /** Longer than the MIGRATE timeout, unless the node's clock is slow. */
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(70);

    private static final int KEY_BATCH_SIZE = 100;
    /** The maximum number of empty slots to move in one safepoint. */
    static final int SLOT_BATCH_SIZE = 64;

    /** A slot and its new owner. */
    record Move(int slot, ClusterNode target) {}

    private final EmbeddedCluster cluster;
    private final InProcessConnections links;
    private final MigrationRollback rollback;
    private long keys;

    SlotMover(EmbeddedCluster cluster) {
        this.cluster = cluster;
        this.links = InProcessConnections.administrative(cluster.launcher());
        this.rollback = new MigrationRollback(cluster);
    }

    long keys() {
        return keys;
    }

    /** Completes the migrations in order, and calls the listener after each slot. */
    ReshardProgress move(List<Move> moves, Consumer<ReshardProgress> listener) {
        cancelConflicting(moves);
        int done = 0;
        while (done < moves.size()) {
            int next = moveEmpty(moves, done);
            if (next == done) {
                Move move = moves.get(done);
                moveAll(move.slot, move.target);
                continue; // the slot is now empty, unless a client wrote to it
            }
            while (done < next) {
                done++;
                listener.accept(new ReshardProgress(done, moves.size(), keys));
            }
        }
        return new ReshardProgress(done, moves.size(), keys);
    }

    /** Cancels migrations of these slots to other targets and returns their keys to the owners. */
    private void cancelConflicting(List<Move> moves) {
        rollback.rollBack(rollback.findConflicts(moves));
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
    static void runBatch(EmbeddedCluster cluster, Runnable commands) {
        InternalCalls.atSafepoint(cluster.launcher(), () -> {
            NodeLifecycle lifecycle = cluster.launcher().lifecycle();
            List<ManagedNode> all = cluster.nodes().stream()
                    .filter(ClusterNode::isRunning)
                    .map(ClusterNode::managedNode)
                    .toList();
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
        ClusterNode source = owner(move.slot);
        if (source != move.target) {
            open(move.slot, source, move.target);
            if (inspector(source).countKeysInSlot(move.slot) > 0) {
                return false;
            }
            assign(move.slot, move.target);
        }
        notifyMasters(move.slot, move.target, source);
        return true;
    }

    /** Marks the slot as importing on the target and as migrating on the source. */
    void open(int slot, ClusterNode target) {
        cancelConflicting(List.of(new Move(slot, target)));
        ClusterNode source = owner(slot);
        if (source != target) {
            open(slot, source, target);
        }
    }

    private void open(int slot, ClusterNode source, ClusterNode target) {
        requireRunningMaster(source);
        requireRunningMaster(target);
        Optional<ClusterNode> reportedOwner = target.managedNode().ownerOf(slot).flatMap(cluster::nodeAt);
        if (reportedOwner.filter(owner -> owner == source).isEmpty()) {
            setSlot(target, slot, "NODE", source.id()); // an importing node ignores gossip about the slot
        }
        setSlot(target, slot, "IMPORTING", source.id());
        setSlot(source, slot, "MIGRATING", target.id());
    }

    void moveHalf(int slot, ClusterNode target) {
        ClusterNode source = owner(slot);
        if (source != target) {
            List<byte[]> all =
                    new ArrayList<>(cluster.query(() -> inspector(source).keysInSlot(slot, Integer.MAX_VALUE)));
            all.sort(Arrays::compareUnsigned);
            migrate(source, target, all.subList(0, all.size() / 2));
        }
    }

    void moveAll(int slot, ClusterNode target) {
        ClusterNode source = owner(slot);
        while (source != target) {
            List<byte[]> batch = cluster.query(() -> inspector(source).keysInSlot(slot, KEY_BATCH_SIZE));
            if (batch.isEmpty()) {
                return;
            }
            migrate(source, target, batch);
        }
    }

    private void migrate(ClusterNode source, ClusterNode target, List<byte[]> all) {
        for (int from = 0; from < all.size(); from += KEY_BATCH_SIZE) {
            List<byte[]> batch = all.subList(from, Math.min(all.size(), from + KEY_BATCH_SIZE));
            requireRunningMaster(source);
            requireRunningMaster(target);
            cluster.await().atMost(REPLY_TIMEOUT).node(target).isClusterOk(); // it may have just recovered
            RespValue reply = InternalCalls.call(
                    () -> links.call(source.managedNode(), REPLY_TIMEOUT, Internals.migrateCommand(target, batch)));
            if (reply instanceof RespValue.ErrorReply error) {
                throw new ClusterjarException(
                        source.name() + " cannot migrate keys to " + target.name() + ": " + error.text());
            }
            keys += batch.size();
        }
    }

    /** Assigns the slot on the target, which announces it on the cluster bus. */
    void assign(int slot, ClusterNode target) {
        requireRunningMaster(target);
        setSlot(target, slot, "NODE", target.id());
    }

    /** Assigns the slot on all other masters, starting with {@code first}. */
    private void notifyMasters(int slot, ClusterNode target, ClusterNode first) {
        if (first != target) {
            notifyMaster(first, slot, target);
        }
        for (ClusterNode master : cluster.masters()) {
            if (master != first && master != target) {
                notifyMaster(master, slot, target);
            }
        }
    }

    /** A master that lost its last slot may already be a replica. It then learns the owner from its master. */
    private static void notifyMaster(ClusterNode master, int slot, ClusterNode target) {
        try {
            if (master.isRunning()) {
                setSlot(master, slot, "NODE", target.id());
            }
        } catch (ClusterjarException e) {
            if (master.isMaster()) {
                throw e;
            }
        }
    }

    private ClusterNode owner(int slot) {
        return cluster.masterOfSlot(slot);
    }

    private static NodeInspector inspector(ClusterNode node) {
        return node.managedNode().redisNode().inspector();
    }

    static void requireRunningMaster(ClusterNode node) {
        if (!node.isRunning() || !node.isMaster()) {
            throw new ClusterjarException(node.name() + " is " + (node.isRunning() ? "a replica now" : node.stateText())
                    + "; slots can only migrate between running masters\n"
                    + node.deployment().describe());
        }
    }

    /** Sends {@code CLUSTER SETSLOT}; {@code options} holds the arguments after the slot. */
    static void setSlot(ClusterNode node, int slot, String... options) {
        String[] args = Stream.concat(Stream.of("CLUSTER", "SETSLOT", Integer.toString(slot)), Stream.of(options))
                .toArray(String[]::new);
        try {
            var unused = Internals.administer(node, args);
        } catch (RedisErrorException e) {
            throw new ClusterjarException(
                    node.name() + " rejected SETSLOT " + slot + " " + options[0] + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        links.close();
    }
}
