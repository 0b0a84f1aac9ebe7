package io.clusterjar;

import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.reshard.HeldMigration;
import io.clusterjar.internal.reshard.SlotMover;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A slot migration that is held at a {@link ReshardStep}. {@link #advanceTo} moves it to a later step, and
 * {@link #close} completes it.
 *
 * <p>Not thread-safe. Do not use it on a node's event-loop thread.
 *
 * @see Reshard#to(ClusterNode, ReshardStep)
 * @since 0.1.0
 */
public final class Resharding implements Fault {
    private final EmbeddedCluster cluster;
    private final List<Integer> slots;
    private final Server target;
    private final Consumer<ReshardProgress> progress;
    private final SlotMover mover;
    private final HeldMigration held;
    private @Nullable Fault busHold;
    private volatile @Nullable ReshardStep step;

    Resharding(EmbeddedCluster cluster, List<Integer> slots, ClusterNode target, Consumer<ReshardProgress> progress) {
        this.cluster = cluster;
        this.slots = slots;
        this.target = target.server();
        this.progress = progress;
        this.mover = new SlotMover(cluster.internal());
        this.held = new HeldMigration(slots, this.target, false, this, () -> {
            releaseBus();
            mover.close();
        });
    }

    void start(ReshardStep first) {
        held.register();
        try {
            advanceTo(first);
        } catch (RuntimeException | Error e) {
            held.release();
            throw e;
        }
    }

    /** Returns the current step. */
    public ReshardStep step() {
        return Objects.requireNonNull(step);
    }

    /**
     * Returns the current step, or empty while the migration has yet to reach its first one. Other threads can see
     * such a migration in {@link RedisDeployment#activeFaults}. Thread-safe.
     *
     * @since 0.1.0
     */
    public Optional<ReshardStep> findStep() {
        return Optional.ofNullable(step);
    }

    /**
     * Continues the migration and holds it at a later step.
     *
     * @param next a later step than {@link #step()}
     * @throws IllegalStateException if the migration has ended, or one of its masters is not running
     */
    public void advanceTo(ReshardStep next) {
        Objects.requireNonNull(next, "next");
        ReshardStep current = step;
        held.checkAdvance(current, next);
        for (ReshardStep candidate : ReshardStep.values()) {
            if ((current == null || candidate.compareTo(current) > 0) && candidate.compareTo(next) <= 0) {
                performStep(candidate, next);
                step = candidate;
            }
        }
        cluster.timeline().note(description());
    }

    private void performStep(ReshardStep to, ReshardStep last) {
        switch (to) {
            case OPENED -> slots.forEach(slot -> mover.open(slot, target));
            case HALF_MOVED -> {
                if (last == ReshardStep.HALF_MOVED) {
                    slots.forEach(slot -> mover.moveHalf(slot, target));
                }
            }
            case ALL_MOVED -> slots.forEach(slot -> mover.moveAll(slot, target));
            case TAKEN -> busHold = assignWithBusHeld();
        }
    }

    /** Assigns the slots to the target and holds back its bus messages until the returned fault is closed. */
    private Fault assignWithBusHeld() {
        List<ClusterNode> others =
                cluster.nodes().stream().filter(node -> node.server() != target).toList();
        Fault cut = cluster.network()
                .partition(
                        List.of(cluster.nodeHandle(target)),
                        others,
                        Cut.HOLD.on(Plane.BUS).oneWay());
        try {
            slots.forEach(slot -> mover.assign(slot, target));
        } catch (RuntimeException | Error e) {
            cut.close();
            throw e;
        }
        return cut;
    }

    /** Returns the number of keys migrated so far. */
    public long keysMoved() {
        return mover.keys();
    }

    /**
     * Completes the migration. If the source was failed over in the meantime, its successor provides the slots.
     *
     * @throws IllegalStateException if a master involved is not running; calling this again resumes the migration
     */
    @Override
    public void close() {
        if (isActive()) {
            releaseBus();
            mover.moveTo(target, slots, progress);
        }
        held.release();
    }

    private void releaseBus() {
        if (busHold != null) {
            busHold.close();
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
