package io.clusterjar.engine.cluster.migration;

import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.cluster.gossip.NodeIds;
import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.SlotSpan;
import java.util.ArrayList;
import java.util.List;

/**
 * Valkey's {@code CLUSTER MIGRATESLOTS}, {@code GETSLOTMIGRATIONS} and {@code CANCELSLOTMIGRATIONS}. An instance
 * handles one call.
 */
final class ValkeyMigrationCommands {
    static final String ON_REPLICA = "ERR Slot migration can only be used on primary nodes.";

    private record Job(SlotRanges slots, KnownNode target) {}

    private final AtomicMigrations migrations;
    private final MigrationPorts ports;
    private final Args args;
    private final Reply reply;
    private int argIndex = 2;

    ValkeyMigrationCommands(AtomicMigrations migrations, Call call) {
        this.migrations = migrations;
        ports = migrations.ports;
        args = call.args();
        reply = call.reply();
    }

    /** Throws {@link CommandError} unless the node is a master without importing or migrating slots. */
    static void checkCanMigrate(ClusterState state) {
        if (!state.myself().isMaster()) {
            throw new CommandError(ON_REPLICA);
        }
        state.openSlots().forEach(slot -> {
            if (state.importingFrom(slot) != null) {
                throw new CommandError("ERR Slots are being manually imported");
            }
        });
        if (!state.openSlots().isEmpty()) {
            throw new CommandError("ERR Slots are being manually migrated");
        }
    }

    CallOutcome migrateSlots() {
        checkCanMigrate(ports.state());
        List<Job> jobs = new ArrayList<>();
        SlotSet selected = new SlotSet();
        while (argIndex < args.count()) {
            if (!args.is(argIndex++, "slotsrange")) {
                throw CommandError.syntax();
            }
            SlotRanges slots = parseRanges();
            checkAvailable(slots);
            if (slots.firstCommon(selected) >= 0) {
                throw new CommandError("ERR Slot ranges in migrations overlap");
            }
            selected.addAll(slots.set());
            jobs.add(new Job(slots, parseTarget()));
        }
        for (Job job : jobs) {
            migrations.add(new SlotExport(migrations, ports, migrations.newId(), job.slots, job.target));
        }
        return reply.ok();
    }

    private SlotRanges parseRanges() {
        List<SlotSpan> spans = new ArrayList<>();
        for (; argIndex < args.count() && isInteger(argIndex); argIndex += 2) {
            int first = SlotRanges.slot(args, argIndex);
            if (argIndex + 1 == args.count()) {
                throw new CommandError("ERR No end slot for final slot range");
            }
            int last = SlotRanges.slot(args, argIndex + 1);
            if (first > last) {
                throw new CommandError(
                        "ERR Start slot number " + first + " is greater than end slot number " + last + ".");
            }
            for (SlotSpan previous : spans) {
                if (first <= previous.last() && last >= previous.first()) {
                    throw new CommandError("ERR Slot range " + first + "-" + last + " overlaps with previous range "
                            + previous.first() + "-" + previous.last() + ".");
                }
            }
            spans.add(new SlotSpan(first, last));
        }
        if (spans.isEmpty()) {
            throw new CommandError("ERR No slot ranges specified");
        }
        return SlotRanges.of(spans);
    }

    private boolean isInteger(int index) {
        try {
            var _ = NumericArgs.parseLong(args, index);
            return true;
        } catch (CommandError _) {
            return false;
        }
    }

    private void checkAvailable(SlotRanges slots) {
        slots.set().forEach(slot -> {
            if (ports.state().owner(slot) == null) {
                throw new CommandError("ERR Slot " + slot + " has no node served.");
            }
        });
        KnownNode owner = ports.ownerOf(slots.set());
        if (owner == null) {
            throw new CommandError("ERR Requested slots span multiple shards");
        }
        if (!owner.isMyself()) {
            throw new CommandError("ERR Slots are not served by this node.");
        }
        for (MigrationTask task : migrations.active()) {
            int slot = slots.firstCommon(task.slots.set());
            if (slot >= 0) {
                throw new CommandError("ERR I am already migrating slot " + slot + ".");
            }
        }
    }

    private KnownNode parseTarget() {
        if (argIndex + 1 >= args.count() || !args.is(argIndex, "node")) {
            throw CommandError.syntax();
        }
        String id = args.text(argIndex + 1);
        argIndex += 2;
        if (id.length() != NodeIds.LENGTH) {
            throw new CommandError("ERR Invalid node name: " + id);
        }
        KnownNode target = ports.state().lookup(id);
        if (target == null) {
            throw new CommandError("ERR Unknown node name: " + id);
        }
        if (target.isMyself()) {
            throw new CommandError("ERR Target node can not be this node.");
        }
        return target;
    }

    CallOutcome cancel() {
        List<MigrationTask> exports = migrations.active().stream()
                .filter(SlotExport.class::isInstance)
                .toList();
        if (exports.isEmpty()) {
            throw new CommandError("ERR No migrations ongoing");
        }
        exports.forEach(MigrationTask::cancel);
        return reply.ok();
    }

    CallOutcome list() {
        List<MigrationTask> tasks = migrations.tasks();
        reply.array(tasks.size());
        tasks.forEach(this::describe);
        return reply.done();
    }

    private void describe(MigrationTask task) {
        boolean source = task instanceof SlotExport;
        boolean replicated = task instanceof ReplicatedImport;
        StatusFields fields = new StatusFields()
                .add("name", task.id)
                .add("operation", source ? "EXPORT" : "IMPORT")
                .add("slot_ranges", task.slots.toString());
        if (!replicated) {
            fields.add("target_node", task.targetId).add("source_node", task.sourceId);
        }
        fields.add("create_time", task.createdAtMs / 1000)
                .add("last_update_time", task.updatedAtMs / 1000)
                .add("last_ack_time", task.heardAtMs / 1000)
                .add(
                        "state",
                        replicated && task.isActive()
                                ? "occurring-on-primary"
                                : task.phase().valkeyName(source))
                .add("message", task.error())
                .add("cow_size", 0) // nothing is forked
                .add("remaining_repl_size", task instanceof SlotExport export ? export.backlog.lagBytes() : 0)
                .writeTo(reply);
    }
}
