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
 * Moves slots as {@code redis-cli --cluster reshard} does, by the same commands in the same order, one step at a time. It
 * can begin anew with a slot that stands anywhere on its way. Used by one thread, which is not a node's own.
 */
final class SlotMover implements AutoCloseable {
    /**
     * As redis-cli has it, in cluster time. What a MIGRATE sent that gave up may still arrive, after what the next one
     * sent, and take its place.
     */
    private static final long MIGRATE_TIMEOUT_MS = 60_000;

    /** Longer than the node itself waits, unless its clock is slow. */
    private static final Duration PATIENCE = Duration.ofSeconds(70);

    private static final int KEYS_AT_ONCE = 100;
    /** Slots without keys; the nodes stand still meanwhile. */
    static final int EMPTY_AT_ONCE = 64;

    /**
     * A slot that is to have another master.
     *
     * @param target who gets it
     */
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

    /** How many keys it has moved. */
    long keys() {
        return keys;
    }

    /**
     * All the way, from wherever they stand, one after the other.
     *
     * @param hears is told after each
     */
    ReshardProgress move(List<Move> moves, Consumer<ReshardProgress> hears) {
        callOffOthers(moves);
        int done = 0;
        while (done < moves.size()) {
            int next = moveEmpty(moves, done);
            if (next == done) {
                Move move = moves.get(done);
                moveAll(move.slot, move.target);
                continue; // it is empty now, unless somebody could still write
            }
            while (done < next) {
                done++;
                hears.accept(new ReshardProgress(done, moves.size(), keys));
            }
        }
        return new ReshardProgress(done, moves.size(), keys);
    }

    /** Slots that were on their way to somebody else set out from home, with all of their keys. */
    private void callOffOthers(List<Move> moves) {
        strays.bringHome(strays.find(moves));
    }

    /** Moves slots up to the next one that holds keys, which is opened; most have none. The place of that one. */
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

    /** Gives many orders while all nodes stand still; each of them writes down what has changed only once. */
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

    /** Both sides know that the slot is to move. */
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
            setSlot(target, slot, "NODE", source.id()); // who imports a slot hears of no new owner by himself
        }
        setSlot(target, slot, "IMPORTING", source.id());
        setSlot(source, slot, "MIGRATING", target.id());
    }

    /** Half of the slot's keys go. */
    void moveHalf(int slot, ClusterNode target) {
        ClusterNode source = owner(slot);
        if (source != target) {
            List<byte[]> all =
                    new ArrayList<>(cluster.query(() -> inside(source).someKeysIn(slot, Integer.MAX_VALUE)));
            all.sort(Arrays::compareUnsigned);
            migrate(source, target, all.subList(0, all.size() / 2));
        }
    }

    /** All of the slot's keys go that are left. */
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
            cluster.await().atMost(PATIENCE).node(target).isClusterOk(); // it may have been put right a moment ago
            RespValue reply = Behind.ask(() -> links.ask(source.member(), PATIENCE, migration(target, some)));
            if (reply instanceof RespValue.ErrorReply error) {
                throw new ClusterjarException(
                        source.name() + " cannot hand keys to " + target.name() + ": " + error.text());
            }
            keys += some.size();
        }
    }

    /** The request that hands keys to a node. */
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

    /** The slot is the target's, which says so on the bus. */
    void take(int slot, ClusterNode target) {
        requireServing(target);
        setSlot(target, slot, "NODE", target.id());
    }

    /** All masters know whose the slot is, {@code first} before the others. */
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

    /** Who has given its last slot away may be a replica already, and hears it from its master. */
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
                    + ", and slots move between running masters\n"
                    + node.deployment().describe());
        }
    }

    /** Gives a node the order; {@code how} is all that follows the slot. */
    static void setSlot(ClusterNode node, int slot, String... how) {
        String[] words = Stream.concat(Stream.of("CLUSTER", "SETSLOT", Integer.toString(slot)), Stream.of(how))
                .toArray(String[]::new);
        try {
            var unused = Backstage.administer(node, words);
        } catch (RedisErrorException refused) {
            throw new ClusterjarException(
                    node.name() + " refuses SETSLOT " + slot + " " + how[0] + ": " + refused.getMessage(), refused);
        }
    }

    @Override
    public void close() {
        links.close();
    }
}
