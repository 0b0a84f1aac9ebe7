package io.clusterjar.internal.reshard;

import io.clusterjar.ActiveFault;
import io.clusterjar.ClusterjarException;
import io.clusterjar.Fault;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Resettable;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.fault.spec.Parameter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The registration of a slot migration that a test holds at a step. It ends with {@link #release} or a reset. */
public final class HeldMigration implements Resettable {
    private final Deployment cluster;
    private final List<Integer> slots;
    private final Server target;
    private final boolean atomic;
    private final Fault fault;
    private final Runnable cleanUp;
    private volatile boolean active = true;

    /**
     * Creates an unregistered migration.
     *
     * @param fault the entry in the list of active faults
     * @param cleanUp runs on each {@link #release}
     */
    public HeldMigration(List<Integer> slots, Server target, boolean atomic, Fault fault, Runnable cleanUp) {
        this.cluster = target.deployment();
        this.slots = slots;
        this.target = target;
        this.atomic = atomic;
        this.fault = fault;
        this.cleanUp = cleanUp;
    }

    /** Returns the held migrations to a node that are not atomic. */
    static List<HeldMigration> keyByKeyTo(Server target) {
        return target.deployment().heldMigrations().stream()
                .filter(held -> held.target == target && !held.atomic)
                .toList();
    }

    public List<Integer> slots() {
        return slots;
    }

    public Server target() {
        return target;
    }

    public void register() {
        cluster.faultRegistry().inject(value(), null, () -> fault);
        cluster.heldMigrations().add(this);
        cluster.addResettable(this);
    }

    /** Throws unless the migration is active and {@code next} comes after {@code current}. */
    public <S extends Enum<S>> void checkAdvance(@Nullable S current, S next) {
        if (!isActive()) {
            throw new ClusterjarException("The migration has already ended: " + fault.description());
        }
        if (current != null && next.compareTo(current) <= 0) {
            throw new IllegalArgumentException("next=" + next + " must be later than the current step " + current);
        }
    }

    /** Unregisters a completed, failed or cancelled migration. */
    public void release() {
        active = false;
        cluster.heldMigrations().remove(this);
        cluster.removeResettable(this);
        cleanUp.run();
        cluster.launcher().ifOpen(() -> cluster.faultRegistry().remove(fault));
    }

    @Override
    public void beforeNodesReset() {
        release();
    }

    public boolean isActive() {
        return active && !cluster.isClosed();
    }

    /** Returns the description of the migration, with the step that it has reached, if any. */
    public String describe(@Nullable Enum<?> step) {
        return value().with("step", step == null ? null : Parameter.kebabCase(step))
                .toString();
    }

    private FaultValue value() {
        return FaultValue.ofNode(
                ActiveFault.Kind.MIGRATION,
                target.name(),
                "slot",
                slots.getFirst(),
                "count",
                slots.size(),
                "atomic",
                atomic);
    }
}
