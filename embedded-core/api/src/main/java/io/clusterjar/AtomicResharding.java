package io.clusterjar;

import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.reshard.AtomicSlotMigration;
import io.clusterjar.internal.reshard.HeldMigration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * An atomic slot migration that is held at an {@link AtomicReshardStep}. {@link #close} completes it, and
 * {@link #cancel} abandons it.
 *
 * <p>Not thread-safe. Do not use it on a node's event-loop thread.
 *
 * @see AtomicReshard#to(ClusterNode, AtomicReshardStep)
 * @since 0.1.0
 */
public final class AtomicResharding implements Fault {
    private final Deployment cluster;
    private final AtomicSlotMigration migration;
    private final HeldMigration held;
    private final Consumer<ReshardProgress> progress;
    private volatile AtomicReshardStep step;

    AtomicResharding(
            AtomicSlotMigration migration,
            List<Integer> slots,
            Server target,
            Consumer<ReshardProgress> progress,
            AtomicReshardStep step) {
        this.cluster = target.deployment();
        this.migration = migration;
        this.held = new HeldMigration(slots, target, true, this, () -> {});
        this.progress = progress;
        this.step = step;
    }

    void start() {
        migration.start(step);
        held.register();
        cluster.note(description());
    }

    /** Returns the current step. */
    public AtomicReshardStep step() {
        return step;
    }

    /**
     * Continues the migration and holds it at a later step.
     *
     * @param next a later step than {@link #step()}
     * @throws IllegalStateException if the migration has ended or was aborted
     */
    public void advanceTo(AtomicReshardStep next) {
        held.checkAdvance(step, Objects.requireNonNull(next, "next"));
        migration.advanceTo(next);
        step = next;
        cluster.note(description());
    }

    /** Abandons the migration. The source keeps its slots and resumes writes. Does nothing after it has ended. */
    public void cancel() {
        if (isActive()) {
            migration.cancel();
        }
        held.release();
    }

    /**
     * Completes the migration. If a fault has aborted it, it starts again from the current owner of the slots.
     *
     * @throws IllegalStateException if a master involved is not running; calling this again repeats the migration
     */
    @Override
    public void close() {
        if (isActive() && cluster.nodes().contains(held.target())) {
            List<Integer> slots = held.slots();
            if (migration.tryComplete()) {
                progress.accept(new ReshardProgress(slots.size(), slots.size(), migration.keyCount()));
            } else {
                var _ = AtomicSlotMigration.moveAll(cluster, slots, held.target(), progress);
            }
            held.release();
        } else {
            cancel();
        }
    }

    @Override
    public boolean isActive() {
        return held.isActive();
    }

    /** Returns a description of the slots, the target and the current step. */
    @Override
    public String description() {
        return held.describe(step);
    }

    @Override
    public String toString() {
        return description();
    }
}
