package io.clusterjar.engine.cluster.migration;

import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.SlotSpan;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.store.Database;
import java.util.List;

/** Redis' {@code CLUSTER MIGRATION} and {@code TRIMSLOTS}. An instance handles one call. */
final class RedisMigrationCommands {
    static final String ON_REPLICA = "ERR slot migration not allowed on replica.";
    static final String BUSY = "ERR another ASM task is already in progress";
    static final String NOT_STABLE = "ERR all slot states must be STABLE to start a slot migration task.";
    private static final String ARITY = "ERR wrong number of arguments for 'cluster|migration' command";
    private static final String UNKNOWN = "ERR unknown argument";

    private final AtomicMigrations migrations;
    private final MigrationPorts ports;
    private final Call call;
    private final Args args;
    private final Reply reply;

    RedisMigrationCommands(AtomicMigrations migrations, Call call) {
        this.migrations = migrations;
        this.call = call;
        ports = migrations.ports;
        args = call.args();
        reply = call.reply();
    }

    CallOutcome migration() {
        if (args.is(2, "import")) {
            return startImport();
        }
        if (args.is(2, "cancel")) {
            int cancelled = 0;
            for (MigrationTask task : selectTasks()) {
                cancelled += task.cancel() ? 1 : 0;
            }
            return reply.integer(cancelled);
        }
        if (args.is(2, "status")) {
            List<MigrationTask> tasks = selectTasks();
            reply.array(tasks.size());
            tasks.forEach(this::describe);
            return reply.done();
        }
        throw new CommandError(UNKNOWN);
    }

    private CallOutcome startImport() {
        if (args.count() % 2 == 0) {
            throw new CommandError(ARITY);
        }
        SlotRanges slots = SlotRanges.parsePairs(args, 3);
        if (!ports.myself().isMaster()) {
            throw new CommandError(ON_REPLICA);
        }
        if (!ports.state().openSlots().isEmpty()) {
            throw new CommandError(NOT_STABLE);
        }
        migrations.discardPartialData();
        for (MigrationTask task : migrations.active()) {
            for (SlotSpan span : slots.spans()) {
                SlotRanges range = SlotRanges.of(List.of(span));
                if (task instanceof SlotImport && range.overlaps(task.slots)) {
                    throw new CommandError("ERR overlapping import exists for slot range: " + range);
                }
            }
        }
        KnownNode source = source(slots.set());
        if (!migrations.active().isEmpty()) {
            throw new CommandError(BUSY);
        }
        SlotImport task = new SlotImport(migrations, ports, migrations.newId(), slots, source.id());
        migrations.add(task);
        task.request(source);
        return reply.bulk(task.id);
    }

    private KnownNode source(SlotSet slots) {
        KnownNode source = owner(slots.next(0));
        slots.forEach(slot -> {
            if (owner(slot) != source) {
                throw new CommandError("ERR slots belong to different source nodes");
            }
        });
        if (source.isMyself()) {
            throw new CommandError("ERR this node is already the owner of the slot range");
        }
        return source;
    }

    private KnownNode owner(int slot) {
        KnownNode owner = ports.state().owner(slot);
        if (owner == null) {
            throw new CommandError("ERR slot has no owner: " + slot);
        }
        return owner;
    }

    /** Parses {@code ID id | ALL}. */
    private List<MigrationTask> selectTasks() {
        if (args.count() > 5) {
            throw new CommandError(ARITY);
        }
        boolean all = args.is(3, "all");
        if (!all && !args.is(3, "id")) {
            throw new CommandError(UNKNOWN);
        }
        if (args.count() != (all ? 4 : 5)) {
            throw new CommandError(ARITY);
        }
        return migrations.tasks().stream()
                .filter(task -> !(task instanceof ReplicatedImport) && (all || task.id.equals(args.text(4))))
                .toList();
    }

    private void describe(MigrationTask task) {
        boolean source = task instanceof SlotExport;
        new StatusFields()
                .add("id", task.id)
                .add("slots", task.slots.toString())
                .add("source", task.sourceId)
                .add("dest", task.targetId)
                .add("operation", source ? "migrate" : "import")
                .add("state", task.phase().redisName(source))
                .add("last_error", task.error())
                .add("retries", task.retries)
                .add("create_time", task.createdAtMs)
                .add("start_time", task.startedAtMs)
                .add("end_time", task.endedAtMs)
                .add("write_pause_ms", task.writePauseMs)
                .writeTo(reply);
    }

    CallOutcome trimSlots() {
        if (!args.is(1, "ranges")) {
            throw new CommandError("ERR missing ranges argument");
        }
        long count = NumericArgs.parseLong(args, 2);
        if (count < 1 || count > Slots.COUNT || args.count() != 3 + 2 * count) {
            throw new CommandError("ERR invalid number of ranges");
        }
        SlotRanges slots = SlotRanges.parsePairs(args, 3);
        int served = slots.firstCommon(ports.myself().slots());
        if (served >= 0 && !call.mustObey()) {
            throw new CommandError("ERR the slot " + served + " is served by this node");
        }
        for (MigrationTask task : migrations.active()) {
            if (task instanceof SlotImport && task.hasPartialData() && task.slots.overlaps(slots)) {
                task.abort(AbortReason.REJECTED, ": TRIMSLOTS deleted imported keys");
            }
        }
        for (Database db : ports.dataset().databases().all()) {
            slots.set().forEach(slot -> {
                for (byte[] key : db.keysInSlot(slot, Integer.MAX_VALUE)) {
                    call.remove(db, key);
                    call.signalModified(db, key);
                    call.dirty(1);
                }
            });
        }
        return reply.ok();
    }
}
