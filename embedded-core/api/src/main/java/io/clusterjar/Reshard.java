package io.clusterjar;

import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.internal.reshard.SlotBalancer;
import io.clusterjar.internal.reshard.SlotMover;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A selection of slots to migrate while clients keep running. The migration uses the same commands, in the same order,
 * as {@code redis-cli --cluster reshard}, so clients receive the same redirects as from Redis.
 *
 * <pre>{@code
 * cluster.reshard(1000).from(a).to(b);
 *
 * try (Resharding half = cluster.reshard("cart:42").to(b, ReshardStep.HALF_MOVED)) {
 *     jedis.mget("{cart:42}:items", "{cart:42}:total"); // TRYAGAIN
 * } // closing completes the migration
 * }</pre>
 *
 * <p>Immutable and thread-safe. Do not use it on a node's event-loop thread.
 *
 * @see EmbeddedCluster#reshard(int)
 * @since 0.1.0
 */
public final class Reshard {
    private final EmbeddedCluster cluster;
    /** The selected slots; empty if only a count was given. */
    private final List<Integer> slots;

    private final int count;
    private final List<ClusterNode> sources;
    private final Consumer<ReshardProgress> progress;

    private Reshard(
            EmbeddedCluster cluster,
            List<Integer> slots,
            int count,
            List<ClusterNode> sources,
            Consumer<ReshardProgress> progress) {
        this.cluster = cluster;
        this.slots = slots;
        this.count = count;
        this.sources = sources;
        this.progress = progress;
    }

    static Reshard of(EmbeddedCluster cluster, List<Integer> slots) {
        return new Reshard(cluster, List.copyOf(slots), slots.size(), List.of(), _ -> {});
    }

    static Reshard of(EmbeddedCluster cluster, int count) {
        return new Reshard(cluster, List.of(), count, List.of(), _ -> {});
    }

    /**
     * Returns a copy that takes the slots from these masters. If a slot count was given, each master contributes in
     * proportion to the slots it owns. The default is all masters except the target.
     *
     * @param masters one or more masters; they must own any explicitly selected slots
     */
    public Reshard from(ClusterNode... masters) {
        Objects.requireNonNull(masters, "masters");
        if (masters.length == 0) {
            throw new IllegalArgumentException("masters=[] must name at least one master");
        }
        for (ClusterNode master : masters) {
            ClusterNode.requireIn(cluster, "masters", master);
        }
        return new Reshard(cluster, slots, count, Stream.of(masters).distinct().toList(), progress);
    }

    /** Returns a copy that calls a listener after each slot, on the thread that calls {@link #to(ClusterNode)}. */
    public Reshard onProgress(Consumer<ReshardProgress> listener) {
        Objects.requireNonNull(listener, "listener");
        return new Reshard(cluster, slots, count, sources, listener);
    }

    /**
     * Migrates the slots to {@code target}, one at a time. On return, all running masters know the new owner. Use
     * {@code await().converged()} to wait for the replicas. As in Redis, a master that loses its last slot becomes a
     * replica of the target, unless {@code cluster-allow-replica-migration} is {@code no}.
     *
     * <p>An unfinished migration of a slot to another node is cancelled first, and its keys return to the owner. To
     * only cancel it, pass the owner as the target. A slot held by a {@link Resharding} still moves to that object's
     * target when it is closed.
     *
     * <p>A source that is failed over loses its migration state. Until you repeat the call, moved keys of open slots
     * read as missing, and the target can reply {@code CLUSTERDOWN}.
     *
     * @return the number of slots and keys migrated
     * @throws IllegalStateException if a master involved is not running or is unreachable; the current slot stays open,
     *     and repeating the call resumes the migration
     * @throws IllegalArgumentException if {@code target} is a replica, or the sources do not own the requested slots
     */
    public ReshardProgress to(ClusterNode target) {
        List<Integer> selected = selectSlots(target);
        try (SlotMover mover = new SlotMover(cluster.internal())) {
            return mover.moveTo(target.server(), selected, progress);
        }
    }

    /**
     * Starts migrating the slots and holds all of them at {@code step}. {@link RedisDeployment#faults()} lists the held
     * migration.
     *
     * @return the held migration; closing it completes the migration
     * @throws IllegalStateException as for {@link #to(ClusterNode)}
     * @throws IllegalArgumentException as for {@link #to(ClusterNode)}
     */
    public Resharding to(ClusterNode target, ReshardStep step) {
        Objects.requireNonNull(step, "step");
        Resharding resharding = new Resharding(cluster, selectSlots(target), target, progress);
        resharding.start(step);
        return resharding;
    }

    /**
     * Selects atomic slot migration, which Redis 8.8 and Valkey 9.1 have, instead of the commands of redis-cli. Call
     * {@link #from} and {@link #onProgress} first.
     */
    public AtomicReshard atomically() {
        return new AtomicReshard(cluster, this, progress);
    }

    List<Integer> selectSlots(ClusterNode target) {
        ClusterNode.requireIn(cluster, "target", target);
        if (!target.isMaster()) {
            throw new IllegalArgumentException("target=" + target + " is a replica; only masters can own slots");
        }
        if (sources.contains(target)) {
            throw new IllegalArgumentException("target=" + target + " must not also be a source");
        }
        if (!slots.isEmpty()) {
            for (int slot : slots) {
                ClusterNode owner = cluster.masterOfSlot(slot);
                if (!sources.isEmpty() && !sources.contains(owner)) {
                    throw new IllegalArgumentException(
                            "slot=" + slot + " is owned by " + owner + ", which is not one of the sources " + sources);
                }
            }
            return slots;
        }
        return cluster.internal().query(() -> {
            List<SlotSet> owned = new ArrayList<>();
            for (ClusterNode source : sources.isEmpty() ? cluster.masters() : sources) {
                if (source != target) {
                    owned.add(source.managedNode().redisNode().view().ownSlots());
                }
            }
            return SlotBalancer.select(owned, count);
        });
    }
}
