package io.clusterjar;

import io.clusterjar.internal.deployment.Resettable;
import io.clusterjar.internal.fault.FaultRegistry;
import io.clusterjar.internal.fault.FaultScope;
import io.clusterjar.internal.reshard.AtomicSlotMigration;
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
    private final EmbeddedCluster cluster;
    private final AtomicSlotMigration migration;
    private final List<Integer> slots;
    private final ClusterNode target;
    private final Consumer<ReshardProgress> progress;
    private volatile AtomicReshardStep step;
    private volatile boolean active = true;
    private final Resettable reset = new Resettable() {
        @Override
        public void beforeNodesReset() {
            release();
        }
    };

    AtomicResharding(
            EmbeddedCluster cluster,
            AtomicSlotMigration migration,
            List<Integer> slots,
            ClusterNode target,
            Consumer<ReshardProgress> progress,
            AtomicReshardStep step) {
        this.cluster = cluster;
        this.migration = migration;
        this.slots = slots;
        this.target = target;
        this.progress = progress;
        this.step = step;
    }

    void start() {
        migration.start(step);
        FaultScope scope = FaultScope.ofNodes(ActiveFault.Kind.MIGRATION, List.of(target.name()));
        cluster.faultRegistry().inject(FaultRegistry.Category.MIGRATION, scope, () -> this);
        cluster.internal().addResettable(reset);
        cluster.timeline().note(description());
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
        Objects.requireNonNull(next, "next");
        if (!isActive()) {
            throw new ClusterjarException("The migration has already ended: " + description());
        }
        if (next.compareTo(step) <= 0) {
            throw new IllegalArgumentException("next=" + next + " must be later than the current step " + step);
        }
        migration.advanceTo(next);
        step = next;
        cluster.timeline().note(description());
    }

    /** Abandons the migration. The source keeps its slots and resumes writes. Does nothing after it has ended. */
    public void cancel() {
        if (isActive()) {
            migration.cancel();
        }
        release();
    }

    /**
     * Completes the migration. If a fault has aborted it, it starts again from the current owner of the slots.
     *
     * @throws IllegalStateException if a master involved is not running; calling this again repeats the migration
     */
    @Override
    public void close() {
        if (isActive() && cluster.nodes().contains(target)) {
            if (migration.tryComplete()) {
                progress.accept(new ReshardProgress(slots.size(), slots.size(), migration.keyCount()));
            } else {
                var unused = AtomicSlotMigration.moveAll(cluster, slots, target, progress);
            }
            release();
        } else {
            cancel();
        }
    }

    /** Unregisters a migration that has ended. */
    void release() {
        active = false;
        cluster.internal().removeResettable(reset);
        cluster.launcher().ifOpen(() -> cluster.faultRegistry().remove(this));
    }

    @Override
    public boolean isActive() {
        return active && !cluster.launcher().isClosed();
    }

    /** Returns a description of the slots, the target and the current step. */
    @Override
    public String description() {
        return (slots.size() == 1 ? "slot " + slots.get(0) : slots.size() + " slots starting at " + slots.get(0))
                + " migrating atomically to " + target.name() + ": held at " + step;
    }

    @Override
    public String toString() {
        return description();
    }
}
