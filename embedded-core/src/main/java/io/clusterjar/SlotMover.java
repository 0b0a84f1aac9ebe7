package io.clusterjar;

import io.clusterjar.base.Bytes;
import io.clusterjar.base.Steps;
import io.clusterjar.launch.Lives;
import io.clusterjar.launch.LocalLinks;
import io.clusterjar.launch.Member;
import io.clusterjar.node.NodeInside;
import io.clusterjar.protocol.RespValue;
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
    private static final long MIGRATE_TIMEOUT_MS = 60_000;

    /** Longer than the MIGRATE timeout, unless the node's clock is slow. */
    private static final Duration PATIENCE = Duration.ofSeconds(70);

    private static final int KEYS_AT_ONCE = 100;
    /** The maximum number of empty slots to move in one safepoint. */
    static final int EMPTY_AT_ONCE = 64;

    /** A slot and its new owner. */
    record Move(int slot, ClusterNode target) {}

    private final EmbeddedCluster cluster;
    private final LocalLinks links;
    private final StrayKeys strays;
    private long keys;

    SlotMover(EmbeddedCluster cluster) {
        this.cluster = cluster;
        this.links = LocalLinks.administrative(cluster.launcher());
        this.strays = new StrayKeys(cluster);
    }

    long keys() {
        return keys;
    }

    /** Completes the migrations in order, and calls the listener after each slot. */
    ReshardProgress move(List<Move> moves, Consumer<ReshardProgress> hears) {
        callOffOthers(moves);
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
                hears.accept(new ReshardProgress(done, moves.size(), keys));
            }
        }
        return new ReshardProgress(done, moves.size(), keys);
    }

    /** Cancels migrations of these slots to other targets and returns their keys to the owners. */
    private void callOffOthers(List<Move> moves) {
        strays.bringHome(strays.find(moves));
    }

    /** Moves empty slots and opens the first one that has keys. Returns the index of the first unfinished move. */
    private int moveEmpty(List<Move> moves, int first) {
        int[] next = {first};
        atOnce(cluster, () -> {
            int last = Math.min(moves.size(), first + EMPTY_AT_ONCE);
            while (next[0] < last && isMovedEmpty(moves.get(next[0]))) {
                next[0]++;
            }
        });
        return next[0];
    }

    /** Runs several commands in one safepoint, so that each node saves its configuration only once. */
    static void atOnce(EmbeddedCluster cluster, Runnable orders) {
        Behind.atSafepoint(cluster.launcher(), () -> {
            Lives lives = cluster.launcher().lives();
            List<Member> all = cluster.nodes().stream()
                    .filter(ClusterNode::isRunning)
                    .map(ClusterNode::member)
                    .toList();
            Steps steps = new Steps();
            steps.take(() -> {
                all.forEach(member -> lives.together(member, true));
                orders.run();
            });
            all.forEach(member -> steps.take(() -> lives.together(member, false)));
            steps.end();
        });
    }

    private boolean isMovedEmpty(Move move) {
        ClusterNode source = owner(move.slot);
        if (source != move.target) {
            open(move.slot, source, move.target);
            if (inside(source).keysIn(move.slot) > 0) {
                return false;
            }
            take(move.slot, move.target);
        }
        tellAll(move.slot, move.target, source);
        return true;
    }

    /** Marks the slot as importing on the target and as migrating on the source. */
    void open(int slot, ClusterNode target) {
        callOffOthers(List.of(new Move(slot, target)));
        ClusterNode source = owner(slot);
        if (source != target) {
            open(slot, source, target);
        }
    }

    private void open(int slot, ClusterNode source, ClusterNode target) {
        requireServing(source);
        requireServing(target);
        Optional<ClusterNode> believed = target.member().ownerOf(slot).flatMap(cluster::nodeAt);
        if (believed.filter(owner -> owner == source).isEmpty()) {
            setSlot(target, slot, "NODE", source.id()); // an importing node ignores gossip about the slot
        }
        setSlot(target, slot, "IMPORTING", source.id());
        setSlot(source, slot, "MIGRATING", target.id());
    }

    void moveHalf(int slot, ClusterNode target) {
        ClusterNode source = owner(slot);
        if (source != target) {
            List<byte[]> all =
                    new ArrayList<>(cluster.query(() -> inside(source).someKeysIn(slot, Integer.MAX_VALUE)));
            all.sort(Arrays::compareUnsigned);
            migrate(source, target, all.subList(0, all.size() / 2));
        }
    }

    void moveAll(int slot, ClusterNode target) {
        ClusterNode source = owner(slot);
        while (source != target) {
            List<byte[]> some = cluster.query(() -> inside(source).someKeysIn(slot, KEYS_AT_ONCE));
            if (some.isEmpty()) {
                return;
            }
            migrate(source, target, some);
        }
    }

    private void migrate(ClusterNode source, ClusterNode target, List<byte[]> all) {
        for (int from = 0; from < all.size(); from += KEYS_AT_ONCE) {
            List<byte[]> some = all.subList(from, Math.min(all.size(), from + KEYS_AT_ONCE));
            requireServing(source);
            requireServing(target);
            cluster.await().atMost(PATIENCE).node(target).isClusterOk(); // it may have just recovered
            RespValue reply = Behind.ask(() -> links.ask(source.member(), PATIENCE, migration(target, some)));
            if (reply instanceof RespValue.ErrorReply error) {
                throw new ClusterjarException(
                        source.name() + " cannot migrate keys to " + target.name() + ": " + error.text());
            }
            keys += some.size();
        }
    }

    static byte[][] migration(ClusterNode target, List<byte[]> keys) {
        List<byte[]> words = new ArrayList<>(keys.size() + 12);
        add(words, "MIGRATE", target.host(), Integer.toString(target.port()), "", "0");
        add(words, Long.toString(MIGRATE_TIMEOUT_MS), "REPLACE");
        String password = Backstage.firstParameter(target, "masterauth");
        String user = Backstage.firstParameter(target, "masteruser");
        if (!password.isEmpty()) {
            add(words, user.isEmpty() ? new String[] {"AUTH", password} : new String[] {"AUTH2", user, password});
        }
        add(words, "KEYS");
        words.addAll(keys);
        return words.toArray(byte[][]::new);
    }

    private static void add(List<byte[]> words, String... texts) {
        for (String text : texts) {
            words.add(Bytes.utf8(text));
        }
    }

    /** Assigns the slot on the target, which announces it on the cluster bus. */
    void take(int slot, ClusterNode target) {
        requireServing(target);
        setSlot(target, slot, "NODE", target.id());
    }

    /** Assigns the slot on all other masters, starting with {@code first}. */
    private void tellAll(int slot, ClusterNode target, ClusterNode first) {
        if (first != target) {
            tell(first, slot, target);
        }
        for (ClusterNode master : cluster.masters()) {
            if (master != first && master != target) {
                tell(master, slot, target);
            }
        }
    }

    /** A master that lost its last slot may already be a replica. It then learns the owner from its master. */
    private static void tell(ClusterNode master, int slot, ClusterNode target) {
        try {
            if (master.isRunning()) {
                setSlot(master, slot, "NODE", target.id());
            }
        } catch (ClusterjarException refused) {
            if (master.isMaster()) {
                throw refused;
            }
        }
    }

    private ClusterNode owner(int slot) {
        return cluster.masterOfSlot(slot);
    }

    private static NodeInside inside(ClusterNode node) {
        return node.member().node().inside();
    }

    static void requireServing(ClusterNode node) {
        if (!node.isRunning() || !node.isMaster()) {
            throw new ClusterjarException(node.name() + " is " + (node.isRunning() ? "a replica now" : node.condition())
                    + "; slots can only migrate between running masters\n"
                    + node.deployment().describe());
        }
    }

    /** Sends {@code CLUSTER SETSLOT}; {@code options} holds the arguments after the slot. */
    static void setSlot(ClusterNode node, int slot, String... how) {
        String[] words = Stream.concat(Stream.of("CLUSTER", "SETSLOT", Integer.toString(slot)), Stream.of(how))
                .toArray(String[]::new);
        try {
            var unused = Backstage.administer(node, words);
        } catch (RedisErrorException refused) {
            throw new ClusterjarException(
                    node.name() + " rejected SETSLOT " + slot + " " + how[0] + ": " + refused.getMessage(), refused);
        }
    }

    @Override
    public void close() {
        links.close();
    }
}
