package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.ClusterTodo;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.cluster.migration.AtomicMigrations;
import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.store.VisibleKeys;
import java.util.List;

/** The {@code CLUSTER} subcommands that assign and query slots. An instance handles one call. */
final class ClusterSlotCommands {
    private final ClusterAgent agent;
    private final ClusterState state;
    private final Call call;
    private final Args args;
    private final Reply reply;

    ClusterSlotCommands(ClusterAgent agent, Call call) {
        this.agent = agent;
        this.call = call;
        state = agent.state();
        args = call.args();
        reply = call.reply();
    }

    CallOutcome run(ClusterCommand command) {
        return switch (command) {
            case CLUSTER_ADDSLOTS -> updateSlots(parseSlots(false), false);
            case CLUSTER_DELSLOTS -> updateSlots(parseSlots(true), true);
            case CLUSTER_ADDSLOTSRANGE -> updateSlots(parseRanges("addslotsrange", false), false);
            case CLUSTER_DELSLOTSRANGE -> updateSlots(parseRanges("delslotsrange", true), true);
            case CLUSTER_FLUSHSLOTS -> flush();
            case CLUSTER_COUNTKEYSINSLOT -> countKeys();
            case CLUSTER_GETKEYSINSLOT -> keys();
            default -> throw new AssertionError(command);
        };
    }

    private int slot(int index) {
        return SlotArgument.parse(args, index);
    }

    /** Parses a list of slots. Like Redis, it parses all arguments before it checks ownership. */
    private SlotSet parseSlots(boolean delete) {
        int[] slots = new int[args.count() - 2];
        for (int i = 0; i < slots.length; i++) {
            slots[i] = slot(i + 2);
        }
        SlotSet selected = new SlotSet();
        for (int slot : slots) {
            select(slot, delete, selected);
        }
        return selected;
    }

    /** Parses slot ranges. Like Redis, it checks the ownership of each range before it parses the next. */
    private SlotSet parseRanges(String name, boolean delete) {
        if (args.count() % 2 == 1) {
            throw new CommandError("ERR wrong number of arguments for 'cluster|" + name + "' command");
        }
        SlotSet selected = new SlotSet();
        for (int i = 2; i < args.count(); i += 2) {
            int first = slot(i);
            int last = slot(i + 1);
            if (first > last) {
                throw new CommandError("ERR start slot number " + first + " is greater than end slot number " + last);
            }
            for (int slot = first; slot <= last; slot++) {
                select(slot, delete, selected);
            }
        }
        return selected;
    }

    private void select(int slot, boolean delete, SlotSet selected) {
        if (delete && state.owner(slot) == null) {
            throw new CommandError("ERR Slot " + slot + " is already unassigned");
        }
        if (!delete && state.owner(slot) != null) {
            throw new CommandError("ERR Slot " + slot + " is already busy");
        }
        if (!selected.set(slot)) {
            throw new CommandError("ERR Slot " + slot + " specified multiple times");
        }
    }

    private CallOutcome updateSlots(SlotSet selected, boolean delete) {
        KnownNode myself = state.myself();
        selected.forEach(slot -> {
            state.importingFrom(slot, null);
            if (delete) {
                state.unassignSlot(slot);
            } else {
                state.assignSlot(slot, myself);
            }
        });
        return applyAndReply();
    }

    private CallOutcome applyAndReply() {
        state.defer(ClusterTodo.STATE | ClusterTodo.SAVE);
        agent.stateMachine().runDeferred(agent.env().steadyMs());
        return reply.ok();
    }

    private CallOutcome flush() {
        if (agent.host().hasKeys()) {
            throw new CommandError("ERR DB must be empty to perform CLUSTER FLUSHSLOTS.");
        }
        state.unassignSlots(state.myself());
        return applyAndReply();
    }

    private VisibleKeys visibleKeys() {
        AtomicMigrations atomic = agent.atomicMigrations();
        return atomic == null ? new VisibleKeys() : atomic.visibleKeys();
    }

    private CallOutcome countKeys() {
        long slot = NumericArgs.parseLong(args, 2);
        if (slot < 0 || slot >= Slots.COUNT) {
            throw new CommandError("ERR Invalid slot");
        }
        return reply.integer(visibleKeys().countInSlot(call.db(), (int) slot));
    }

    private CallOutcome keys() {
        long slot = NumericArgs.parseLong(args, 2);
        long max = NumericArgs.parseLong(args, 3);
        if (slot < 0 || slot >= Slots.COUNT || max < 0) {
            throw new CommandError("ERR Invalid slot or number of keys");
        }
        List<byte[]> keys = visibleKeys().keysInSlot(call.db(), (int) slot, (int) Math.min(max, Integer.MAX_VALUE));
        CallOutcome outcome = reply.array(keys.size());
        for (byte[] key : keys) {
            outcome = reply.bulk(key);
        }
        return outcome;
    }
}
