package io.clusterjar.engine.cluster.migration;

import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.protocol.Args;
import org.jspecify.annotations.Nullable;

/** Receives the {@link SyncSlots} messages. An instance handles one call. */
final class SyncSlotsCommand {
    private static final int FIRST = SyncSlots.FIRST_ARG_INDEX;

    private final AtomicMigrations migrations;
    private final MigrationPorts ports;
    private final EngineCall call;
    private final Args args;

    SyncSlotsCommand(AtomicMigrations migrations, EngineCall call) {
        this.migrations = migrations;
        this.call = call;
        ports = migrations.ports;
        args = call.args();
    }

    CallOutcome run() {
        SyncSlots verb = SyncSlots.of(args);
        if (verb == null) {
            return rejectForeign();
        }
        String id = args.text(SyncSlots.ID_INDEX);
        MigrationTask task = migrations.findActive(id);
        if (call.mustObey()) {
            followMaster(verb, id, task);
        } else if (!call.mayBlock()) {
            throw new CommandError("ERR CLUSTER SYNCSLOTS needs a connection and cannot be part of a transaction");
        } else if (verb == SyncSlots.REQUEST) {
            startExport(id, task);
        } else if (verb == SyncSlots.BEGIN) {
            startImport(id, task);
        } else if (task instanceof SlotImport running && running.receivesFrom(call.connection())) {
            return running.receive(verb, call);
        } else {
            throw new CommandError(SyncSlots.UNKNOWN_TASK);
        }
        return call.reply().ok();
    }

    /** Handles a request from a client or a real server. A real master's keys arrive as ordinary writes. */
    private CallOutcome rejectForeign() {
        if (call.mustObey()) {
            return call.reply().ok();
        }
        if (!ports.isStartedByTarget()) {
            throw CommandError.syntax();
        }
        call.connection().closeAfterReply();
        throw new CommandError("ERR CLUSTER SYNCSLOTS subcommands are only allowed for internal clients");
    }

    private KnownNode peer() {
        KnownNode peer = ports.state().lookup(args.text(FIRST));
        if (peer == null || peer.isMyself()) {
            throw new CommandError("ERR The other node of the migration is unknown");
        }
        return peer;
    }

    private void startExport(String id, @Nullable MigrationTask previous) {
        SlotRanges slots = SlotRanges.parse(args.text(FIRST + 1));
        KnownNode target = peer();
        if (!ports.isStartedByTarget()) {
            throw CommandError.syntax();
        }
        if (ports.ownerOf(slots.set()) != ports.myself()) {
            throw new CommandError("ERR The source does not own the slots");
        }
        if (slots.firstCommon(ports.state().openSlots()) >= 0) {
            throw new CommandError(RedisMigrationCommands.NOT_STABLE);
        }
        if (previous instanceof SlotExport && previous.phase() != Phase.GRANTED) {
            previous.abort(AbortReason.TARGET_LOST);
        }
        if (!migrations.active().isEmpty()) {
            throw new CommandError(RedisMigrationCommands.BUSY);
        }
        migrations.add(new SlotExport(migrations, ports, id, slots, target));
    }

    private void startImport(String id, @Nullable MigrationTask requested) {
        SlotRanges slots = SlotRanges.parse(args.text(FIRST + 1));
        if (!args.text(FIRST + 2).equals(ports.config().profile().serverName())) {
            throw new CommandError("ERR Slots cannot migrate atomically between Redis and Valkey");
        }
        if (!ports.isStartedByTarget()) {
            ValkeyMigrationCommands.checkCanMigrate(ports.state());
        }
        KnownNode source = peer();
        if (ports.ownerOf(slots.set()) != source) {
            throw new CommandError("ERR The target does not see the source as the owner of the slots");
        }
        if (ports.isOffsetFrozen()) {
            throw new CommandError("ERR The target is failing over or shutting down");
        }
        migrations.discardPartialData();
        if (ports.isStartedByTarget()) {
            if (!(requested instanceof SlotImport task)
                    || task.phase() != Phase.HANDSHAKE
                    || !task.slots.equals(slots)) {
                throw new CommandError(SyncSlots.UNKNOWN_TASK);
            }
            task.begin(call.connection());
            return;
        }
        // The source runs one export per slot, so it has given up any earlier one.
        abortOverlapping(slots);
        migrations.discardPartialData();
        SlotImport task = new SlotImport(migrations, ports, id, slots, source.id());
        migrations.add(task);
        task.begin(call.connection());
    }

    private void abortOverlapping(SlotRanges slots) {
        for (MigrationTask other : migrations.active()) {
            if (!(other instanceof SlotExport) && other.slots.overlaps(slots)) {
                other.abort(AbortReason.SOURCE_LOST);
            }
        }
    }

    private void followMaster(SyncSlots verb, String id, @Nullable MigrationTask task) {
        KnownNode master = ports.myself().master();
        if (task instanceof ReplicatedImport known) {
            known.onHeard();
            if (verb == SyncSlots.ENDED) {
                known.onMasterEnded(NumericArgs.parseLong(args, FIRST));
            }
        } else if (verb == SyncSlots.IMPORTING && master != null) {
            SlotRanges slots = SlotRanges.parse(args.text(FIRST));
            abortOverlapping(slots);
            migrations.add(new ReplicatedImport(migrations, ports, id, slots, master.id()));
        }
    }
}
