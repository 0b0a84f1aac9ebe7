package io.clusterjar.internal.reshard;

import io.clusterjar.AtomicReshardStep;
import io.clusterjar.AwaitTimeoutException;
import io.clusterjar.ClusterjarException;
import io.clusterjar.NodeState;
import io.clusterjar.RedisErrorException;
import io.clusterjar.ReshardProgress;
import io.clusterjar.engine.cluster.migration.AtomicMigrations;
import io.clusterjar.engine.cluster.migration.MigrationTask;
import io.clusterjar.engine.cluster.migration.Phase;
import io.clusterjar.engine.profile.MigrationFeature;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.SlotSpan;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Drives one atomic migration from a blocking call. Unlike with {@link SlotMigration}, the nodes do the work: this class
 * sends the dialect's command and waits. Used by one thread, never an event loop.
 */
public final class AtomicSlotMigration {
    private final Deployment cluster;
    private final SlotSet slots;
    private final Server source;
    private final Server target;

    /** The task of the node that received the command. Read at safepoints only. */
    private @Nullable MigrationTask task;

    private AtomicSlotMigration(Deployment cluster, SlotSet slots, Server source, Server target) {
        this.cluster = cluster;
        this.slots = slots;
        this.source = source;
        this.target = target;
    }

    /** Returns one migration for each master other than the target that owns some of the slots. */
    public static List<AtomicSlotMigration> plan(Deployment cluster, List<Integer> slots, Server target) {
        requireSupport(target);
        Map<Server, SlotSet> bySource = new LinkedHashMap<>();
        for (int slot : slots) {
            bySource.computeIfAbsent(cluster.masterOfSlot(slot), _ -> new SlotSet())
                    .set(slot);
        }
        bySource.remove(target);
        for (Server source : bySource.keySet()) {
            requireSupport(source);
            if (source.version() != target.version()) {
                throw new ClusterjarException("Cannot migrate slots atomically from " + source.name() + " ("
                        + source.version().id() + ") to " + target.name() + " ("
                        + target.version().id()
                        + "): their protocols differ. Give both nodes the same version.");
            }
        }
        return bySource.entrySet().stream()
                .map(entry -> new AtomicSlotMigration(cluster, entry.getValue(), entry.getKey(), target))
                .toList();
    }

    private static void requireSupport(Server node) {
        SlotMover.requireRunningMaster(node);
        if (!profile(node).has(MigrationFeature.ATOMIC)) {
            throw new ClusterjarException(
                    node.name() + " runs " + node.version().id()
                            + ", which has no atomic slot migration. Select ServerVersion.REDIS_8_8 or VALKEY_9_1, "
                            + "or reshard without atomically().");
        }
    }

    private static ServerProfile profile(Server node) {
        return node.inspector().config().profile();
    }

    /** Migrates the slots, one source after the other, and calls the listener after each source. */
    public static ReshardProgress moveAll(
            Deployment cluster, List<Integer> slots, Server target, Consumer<ReshardProgress> listener) {
        List<AtomicSlotMigration> migrations = plan(cluster, slots, target);
        int done = slots.size()
                - migrations.stream().mapToInt(each -> each.slots.count()).sum();
        long keys = 0;
        for (AtomicSlotMigration migration : migrations) {
            migration.start(null);
            done += migration.slots.count();
            keys += migration.keyCount();
            listener.accept(new ReshardProgress(done, slots.size(), keys));
        }
        return new ReshardProgress(done, slots.size(), keys);
    }

    /** Starts the migration, and waits until it is held at {@code step} or, if that is null, complete. */
    public void start(@Nullable AtomicReshardStep step) {
        boolean byTarget = profile(target).has(MigrationFeature.STARTED_BY_TARGET);
        Server initiator = byTarget ? target : source;
        List<String> command = new ArrayList<>(
                byTarget
                        ? List.of("CLUSTER", "MIGRATION", "IMPORT")
                        : List.of("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE"));
        for (SlotSpan span : slots.ranges()) {
            command.addAll(List.of(Integer.toString(span.first()), Integer.toString(span.last())));
        }
        if (!byTarget) {
            command.addAll(List.of("NODE", target.id()));
        }
        cluster.atSafepoint(() -> {
            try {
                var _ = initiator.administer(command.toArray(String[]::new));
            } catch (RedisErrorException e) {
                throw new ClusterjarException(initiator.name() + " rejected the slot migration: " + e.getMessage(), e);
            }
            task = migrations(initiator).find(slots);
            migrations(source).holdAt(slots, phaseOf(step));
        });
        requireSuccess(await(step));
    }

    /** Continues until the migration is held at a later step. */
    public void advanceTo(AtomicReshardStep step) {
        holdAt(step);
        requireSuccess(await(step));
    }

    /** Completes the migration. Returns false, after cleaning up, if it was aborted. */
    public boolean tryComplete() {
        holdAt(null);
        return await(null) == null;
    }

    private void requireSuccess(@Nullable String failure) {
        if (failure != null) {
            throw new ClusterjarException("The atomic slot migration from " + source.name() + " to " + target.name()
                    + " was aborted: " + failure.strip());
        }
    }

    private static @Nullable Phase phaseOf(@Nullable AtomicReshardStep step) {
        return step == null ? null : step == AtomicReshardStep.COPIED ? Phase.STREAMING : Phase.PAUSED;
    }

    private void holdAt(@Nullable AtomicReshardStep step) {
        cluster.atSafepoint(() -> {
            if (isAlive(source)) {
                migrations(source).holdAt(slots, phaseOf(step));
            }
        });
    }

    /** Waits for a step or for completion. Returns null, or the reason why the migration was aborted. */
    private @Nullable String await(@Nullable AtomicReshardStep step) {
        @Nullable String[] failure = {null};
        try {
            awaitState("the slots of " + source.name() + " have migrated to " + target.name(), () -> {
                failure[0] = findFailure();
                return failure[0] != null || (step == null ? isComplete() : isHeldAt(phaseOf(step)));
            });
        } catch (AwaitTimeoutException e) {
            requestCancel();
            throw e;
        }
        if (failure[0] != null) {
            cancel();
        }
        return failure[0];
    }

    private void awaitState(String description, BooleanSupplier condition) {
        cluster.await().atMost(SlotMover.REPLY_TIMEOUT).poll(description, () -> cluster.query(condition::getAsBoolean));
    }

    private @Nullable String findFailure() {
        if (isOwner(target)) {
            return null;
        }
        for (Server node : List.of(source, target)) {
            if (!node.isRunning()) {
                return node.name() + " is " + node.stateText();
            }
        }
        MigrationTask started = Objects.requireNonNull(task);
        if (!started.error().isEmpty()) {
            return started.error();
        }
        if (started.phase() == Phase.CANCELLED) {
            return "it was cancelled";
        }
        return migrations(source).find(slots) != started && migrations(target).find(slots) != started
                ? "a node has restarted"
                : null;
    }

    private boolean isOwner(Server node) {
        return node.isRunning() && node.managedNode().owns(slots.next(0));
    }

    private boolean isHeldAt(@Nullable Phase phase) {
        MigrationTask export = migrations(source).find(slots);
        MigrationTask received = migrations(target).find(slots);
        return export != null && export.phase() == phase && received != null && received.phase() == phase;
    }

    private boolean isComplete() {
        return isOwner(target)
                && isIdle(source)
                && cluster.masters().stream()
                        .allMatch(master -> master.managedNode()
                                .ownerOf(slots.next(0))
                                .filter(target.managedNode()::isAt)
                                .isPresent());
    }

    private boolean isIdle(Server node) {
        MigrationTask own = node.isRunning() ? migrations(node).find(slots) : null;
        return own == null || !own.isUnfinished();
    }

    /** Cancels the migration on both nodes, and waits until those that are running have cleaned up. */
    public void cancel() {
        requestCancel();
        awaitState("the slot migration to " + target.name() + " is cancelled", () -> isIdle(source) && isIdle(target));
    }

    private void requestCancel() {
        cluster.atSafepoint(() -> {
            for (Server node : List.of(source, target)) {
                if (isAlive(node)) {
                    migrations(node).cancel(slots);
                }
            }
        });
    }

    /** Returns true if the node has a process, and has not restarted as a version without atomic migration. */
    private static boolean isAlive(Server node) {
        return (node.isRunning() || node.state() == NodeState.PAUSED)
                && profile(node).has(MigrationFeature.ATOMIC);
    }

    /** Returns the number of keys that the target has in the slots. */
    public long keyCount() {
        return cluster.query(() -> migrations(target).countKeys(slots));
    }

    private static AtomicMigrations migrations(Server node) {
        return Objects.requireNonNull(node.managedNode().redisNode().cluster().atomicMigrations());
    }
}
