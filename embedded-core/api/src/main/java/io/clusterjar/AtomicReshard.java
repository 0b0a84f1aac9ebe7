package io.clusterjar;

import io.clusterjar.internal.reshard.AtomicSlotMigration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * A selection of slots to migrate atomically, with {@code CLUSTER MIGRATION} on Redis 8.8 or
 * {@code CLUSTER MIGRATESLOTS} on Valkey 9.1. Clients receive neither {@code ASK} nor {@code TRYAGAIN}: writes pause
 * briefly, and then the source replies {@code MOVED}.
 *
 * <pre>{@code
 * cluster.reshard(1000).from(a).atomically().to(b);
 *
 * try (AtomicResharding held = cluster.reshard("cart:42").atomically().to(b, AtomicReshardStep.HANDOFF)) {
 *     jedis.get("cart:42"); // reads succeed, writes wait
 * } // closing completes the migration
 * }</pre>
 *
 * <p>Immutable and thread-safe. Do not use it on a node's event-loop thread.
 *
 * <p>The keys travel over the target's client port, so network faults apply. A crash, a failover, {@code FLUSHALL}, or
 * silence for {@code repl-timeout} aborts the migration. The source keeps the slots, and the target's shard deletes its
 * copy.
 *
 * @see Reshard#atomically()
 * @since 0.1.0
 */
public final class AtomicReshard {
    private final EmbeddedCluster cluster;
    private final Reshard selection;
    private final Consumer<ReshardProgress> progress;

    AtomicReshard(EmbeddedCluster cluster, Reshard selection, Consumer<ReshardProgress> progress) {
        this.cluster = cluster;
        this.selection = selection;
        this.progress = progress;
    }

    /**
     * Migrates the slots to {@code target}, with one atomic migration per source. The progress listener is called after
     * each source. On return, all running masters know the new owner.
     *
     * @return the number of slots and keys migrated
     * @throws IllegalStateException if a master involved runs a version without atomic migration or is not running, or
     *     if the migration is aborted; the source then keeps its slots
     * @throws IllegalArgumentException as for {@link Reshard#to(ClusterNode)}
     */
    public ReshardProgress to(ClusterNode target) {
        return AtomicSlotMigration.moveAll(
                cluster.internal(), selection.selectSlots(target), target.server(), progress);
    }

    /**
     * Starts migrating the slots and holds the migration at {@code step}. {@link RedisDeployment#faults()} lists the
     * held migration.
     *
     * @return the held migration; closing it completes the migration
     * @throws IllegalStateException as for {@link #to(ClusterNode)}
     * @throws IllegalArgumentException as for {@link #to(ClusterNode)}, or unless exactly one other master owns the
     *     slots
     */
    public AtomicResharding to(ClusterNode target, AtomicReshardStep step) {
        Objects.requireNonNull(step, "step");
        List<Integer> slots = selection.selectSlots(target);
        List<AtomicSlotMigration> migrations = AtomicSlotMigration.plan(cluster.internal(), slots, target.server());
        if (migrations.size() != 1) {
            throw new IllegalArgumentException("sources=" + migrations.size()
                    + " must be 1 to hold an atomic migration; select slots of one master other than the target");
        }
        AtomicResharding held = new AtomicResharding(migrations.getFirst(), slots, target.server(), progress, step);
        held.start();
        return held;
    }
}
