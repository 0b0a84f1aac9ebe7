package io.clusterjar.engine.cluster;

import io.clusterjar.engine.store.VisibleKeys;
import io.clusterjar.engine.cluster.migration.AtomicMigrations;
import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.ClusterTodo;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.Numbers;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The {@code CLUSTER} subcommands that assign and query slots. An instance handles one call. */
final class ClusterSlotCommands {
    private static final String INVALID = "ERR Invalid or out of range slot";
    private static final String INVALID_SETSLOT =
            "ERR Invalid CLUSTER SETSLOT action or number of arguments. Try CLUSTER HELP";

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
            case CLUSTER_SETSLOT -> setSlot();
            case CLUSTER_KEYSLOT -> reply.integer(Slots.slotOf(args.buffer(), args.offset(2), args.length(2)));
            case CLUSTER_COUNTKEYSINSLOT -> countKeys();
            case CLUSTER_GETKEYSINSLOT -> keys();
            default -> throw new AssertionError(command);
        };
    }

    private int slot(int index) {
        try {
            long slot = Numbers.parseLong(args.buffer(), args.offset(index), args.length(index));
            if (slot >= 0 && slot < Slots.COUNT) {
                return (int) slot;
            }
        } catch (InvalidNumberException e) {
            throw new CommandError(INVALID);
        }
        throw new CommandError(INVALID);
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
        agent.stateMachine().runDeferred(call.nowMs());
        return reply.ok();
    }

    private CallOutcome flush() {
        if (call.db(0).size() > 0) {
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
        return reply.integer(visibleKeys().countInSlot(call.db(0), (int) slot));
    }

    private CallOutcome keys() {
        long slot = NumericArgs.parseLong(args, 2);
        long max = NumericArgs.parseLong(args, 3);
        if (slot < 0 || slot >= Slots.COUNT || max < 0) {
            throw new CommandError("ERR Invalid slot or number of keys");
        }
        List<byte[]> keys = visibleKeys().keysInSlot(call.db(0), (int) slot, (int) Math.min(max, Integer.MAX_VALUE));
        CallOutcome outcome = reply.array(keys.size());
        for (byte[] key : keys) {
            outcome = reply.bulk(key);
        }
        return outcome;
    }

    // ---- SETSLOT

    private CallOutcome setSlot() {
        if (state.myself().isReplica()) {
            throw new CommandError("ERR Please use SETSLOT only with masters.");
        }
        int slot = slot(2);
        if (args.is(3, "migrating") && args.count() == 5) {
            return migrating(slot);
        }
        if (args.is(3, "importing") && args.count() == 5) {
            return importing(slot);
        }
        if (args.is(3, "stable") && args.count() == 4) {
            state.importingFrom(slot, null);
            state.migratingTo(slot, null);
            return applyAndReply();
        }
        if (args.is(3, "node") && args.count() == 5) {
            return assign(slot);
        }
        throw new CommandError(INVALID_SETSLOT);
    }

    private KnownNode peer(String unknown) {
        @Nullable KnownNode node = state.lookup(args.text(4));
        if (node == null) {
            throw new CommandError("ERR " + unknown + args.text(4));
        }
        if (node.isReplica()) {
            throw new CommandError("ERR Target node is not a master");
        }
        return node;
    }

    private CallOutcome migrating(int slot) {
        if (state.owner(slot) != state.myself()) {
            throw new CommandError("ERR I'm not the owner of hash slot " + slot);
        }
        state.migratingTo(slot, peer("I don't know about node "));
        return applyAndReply();
    }

    private CallOutcome importing(int slot) {
        if (state.owner(slot) == state.myself()) {
            throw new CommandError("ERR I'm already the owner of hash slot " + slot);
        }
        state.importingFrom(slot, peer("I don't know about node "));
        return applyAndReply();
    }

    private CallOutcome assign(int slot) {
        KnownNode myself = state.myself();
        KnownNode target = peer("Unknown node ");
        boolean mine = state.owner(slot) == myself;
        int keys = call.db(0).countInSlot(slot);
        if (mine && target != myself && keys > 0) {
            throw new CommandError("ERR Can't assign hashslot " + slot
                    + " to a different node while I still hold keys for this hash slot.");
        }
        if (keys == 0) {
            state.migratingTo(slot, null);
        }
        state.unassignSlot(slot);
        state.assignSlot(slot, target);
        if (mine && target != myself && myself.slots().isEmpty() && agent.allowReplicaMigration()) {
            agent.stateMachine().membership().replicate(target);
            state.defer(ClusterTodo.FSYNC);
        }
        if (target == myself && state.importingFrom(slot) != null) {
            state.bumpEpochWithoutConsensus();
            state.importingFrom(slot, null);
            state.defer(ClusterTodo.BROADCAST);
        }
        return applyAndReply();
    }
}
