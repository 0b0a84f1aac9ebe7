package io.clusterjar.engine.cluster.migration;

import io.clusterjar.engine.cluster.gossip.NodeIds;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.Pauses;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.VisibleKeys;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The atomic slot migrations of one node, running and finished. It drives them with a timer while any is unfinished.
 * Confined to the node's thread.
 */
public final class AtomicMigrations {
    private static final long TICK_MS = 100;

    final MigrationPorts ports;
    private final ChangeTracker tracker;

    /** Newest first. */
    private final List<MigrationTask> tasks = new ArrayList<>();

    /** The tasks that are active or have partial data. Replaced on change, so that it can be iterated safely. */
    private List<MigrationTask> unfinished = List.of();

    private final Map<SlotSet, Phase> holds = new LinkedHashMap<>();
    private Timers.@Nullable Timer timer;

    /** Registers the migration commands. The {@code CLUSTER} command must already be registered. */
    public AtomicMigrations(MigrationPorts ports) {
        this.ports = ports;
        tracker = new ChangeTracker(this, ports);
        ports.commands().add(new MigrationCommands(this));
    }

    /** Returns the commands for a node without cluster mode, which rejects them. */
    public static CommandGroup commandsWithoutCluster() {
        return new MigrationCommands(null);
    }

    /** Aborts and forgets all tasks, when the node is reset or closed. */
    public void clear() {
        unfinished.forEach(task -> task.abort(AbortReason.USER));
        tasks.clear();
        holds.clear();
        onTasksChanged();
    }

    // ---- tasks

    /** Returns all tasks, newest first. */
    List<MigrationTask> tasks() {
        dropOldTasks();
        return List.copyOf(tasks);
    }

    List<MigrationTask> active() {
        return unfinished.stream().filter(MigrationTask::isActive).toList();
    }

    /** Returns true if this node is the source or target of an unfinished migration. */
    public boolean isMigrating() {
        return !active().isEmpty();
    }

    /** Returns the latest task for exactly these slots, or null. */
    public @Nullable MigrationTask find(SlotSet slots) {
        return tasks.stream()
                .filter(task -> task.slots.set().equals(slots))
                .findFirst()
                .orElse(null);
    }

    @Nullable
    MigrationTask findActive(String id) {
        for (MigrationTask task : unfinished) {
            if (task.id.equals(id) && task.isActive()) {
                return task;
            }
        }
        return null;
    }

    String newId() {
        return NodeIds.random(ports.env().random());
    }

    /** Adds a task, which replaces a finished attempt with the same ID. */
    void add(MigrationTask task) {
        tasks.removeIf(other -> other.id.equals(task.id) && !other.isUnfinished());
        tasks.addFirst(task);
        onTasksChanged();
    }

    /** Updates everything that depends on the tasks: hidden slots, change tracking, the write pause and the timer. */
    void onTasksChanged() {
        unfinished = tasks.stream().filter(MigrationTask::isUnfinished).toList();
        dropOldTasks();
        List<SlotExport> exports = new ArrayList<>();
        SlotSet hidden = new SlotSet();
        for (MigrationTask task : unfinished) {
            if (task instanceof SlotExport export) {
                exports.add(export);
            } else if (task.hasPartialData()) {
                hidden.addAll(task.slots.set());
            }
        }
        tracker.track(exports, !unfinished.isEmpty());
        ports.dataset().visibleKeys().hide(hidden);
        Pauses pauses = ports.execution().pauses();
        if (pauses.isActive(Pauses.Purpose.SLOT_HANDOFF) && exports.stream().noneMatch(SlotExport::pausesWrites)) {
            pauses.end(Pauses.Purpose.SLOT_HANDOFF);
        }
        schedule();
    }

    private void dropOldTasks() {
        long limit = ports.isStartedByTarget()
                ? ports.config().number(ConfigKey.CLUSTER_SLOT_MIGRATION_MAX_ARCHIVED_TASKS)
                : ports.config().number(ConfigKey.CLUSTER_SLOT_MIGRATION_LOG_MAX_LEN);
        for (int i = tasks.size() - 1; i >= 0 && tasks.size() - unfinished.size() > limit; i--) {
            if (!tasks.get(i).isUnfinished()) {
                tasks.remove(i);
            }
        }
    }

    private void schedule() {
        if (timer == null && !unfinished.isEmpty()) {
            timer = ports.env().timers().after(TICK_MS, () -> {
                timer = null;
                schedule();
                tick();
            });
        } else if (timer != null && unfinished.isEmpty()) {
            timer.cancel();
            timer = null;
        }
    }

    private void tick() {
        for (MigrationTask task : unfinished) {
            if (!ports.execution().isSuspended() && task.isUnfinished()) {
                task.tick();
            }
        }
    }

    /** Deletes the keys of aborted imports now, before their slots are used in another way. */
    void discardPartialData() {
        for (MigrationTask task : unfinished) {
            switch (task) {
                case SlotImport aborted -> aborted.discardPartialData();
                case ReplicatedImport _ when task.isActive() -> task.tick();
                case ReplicatedImport _, SlotExport _ -> {}
            }
        }
    }

    void onFlush() {
        if (!ports.execution().isForked()) {
            abortOwnTasks(ports.myself().isMaster() ? AbortReason.FLUSH : AbortReason.FAILOVER);
        }
    }

    void onUntrackedChange() {
        abortOwnTasks(AbortReason.FLUSH);
    }

    private void abortOwnTasks(AbortReason reason) {
        for (MigrationTask task : unfinished) {
            if (!(task instanceof ReplicatedImport) && task.phase() != Phase.GRANTED) {
                task.abort(reason);
            }
        }
    }

    // ---- other cluster commands

    public VisibleKeys visibleKeys() {
        return ports.dataset().visibleKeys();
    }

    /** Throws {@link CommandError} if a migration forbids {@code CLUSTER SETSLOT} for this slot. */
    public void checkSetSlot(int slot) {
        discardPartialData();
        for (MigrationTask task : active()) {
            if (!ports.isStartedByTarget()) {
                throw new CommandError(
                        task instanceof SlotExport ? "ERR Slot export in progress." : "ERR Slot import in progress.");
            }
            if (task.slots.set().get(slot)) {
                throw new CommandError("ERR Slot " + slot + " is currently in an active atomic slot migration. "
                        + "CLUSTER SETSLOT cannot be used at this time. To perform a legacy slot migration instead, "
                        + "first cancel the ongoing task with CLUSTER MIGRATION CANCEL");
            }
        }
    }

    /** Appends the fields of {@code CLUSTER INFO}. Keys are always trimmed in one step, never by an active trim. */
    public void appendInfo(StringBuilder text) {
        if (!ports.isStartedByTarget()) {
            return;
        }
        long count = active().stream()
                .filter(task -> !(task instanceof ReplicatedImport))
                .count();
        text.append("cluster_slot_migration_active_tasks:").append(count).append("\r\n");
        for (String name : List.of(
                "active_trim_running",
                "active_trim_current_job_keys",
                "active_trim_current_job_trimmed",
                "stats_active_trim_started",
                "stats_active_trim_completed",
                "stats_active_trim_cancelled")) {
            text.append("cluster_slot_migration_").append(name).append(":0\r\n");
        }
    }

    // ---- control by tests

    /**
     * Keeps the export of exactly these slots in a phase, or lets it continue. The write pause does not time out while
     * it is held.
     *
     * @param phase {@link Phase#STREAMING}, {@link Phase#PAUSED} or null
     */
    public void holdAt(SlotSet slots, @Nullable Phase phase) {
        if (phase == null) {
            holds.remove(slots);
        } else {
            holds.put(slots, phase);
        }
        var _ = ports.env().timers().after(0, this::tick);
    }

    boolean holdsAt(SlotRanges slots, Phase phase) {
        return holds.get(slots.set()) == phase;
    }

    /** Cancels the task for exactly these slots in the next iteration, and removes its hold. */
    public void cancel(SlotSet slots) {
        MigrationTask task = find(slots);
        var _ = ports.env().timers().after(0, () -> {
            holds.remove(slots);
            if (task != null && !(task instanceof ReplicatedImport)) {
                task.cancel();
                tick();
            }
        });
    }

    /** Returns the number of keys in these slots, in all databases. */
    public long countKeys(SlotSet slots) {
        long count = 0;
        for (Database db : ports.dataset().databases().all()) {
            for (int slot = slots.next(0); slot >= 0; slot = slots.next(slot + 1)) {
                count += db.countInSlot(slot);
            }
        }
        return count;
    }
}
