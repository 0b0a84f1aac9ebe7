package io.clusterjar.engine.cluster.fanout;

import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandCatalogue;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.core.Caller;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.CommandTable;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.module.Shards;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The internal commands by which a node runs one step of a request on a master.
 *
 * <pre>
 * _SHARD.READ | _SHARD.WRITE  database  slot-count slot...  key-count key...  command argument...
 * reply: [bitmap of the slots that the master holds, [[slot, target ID, [key...]]...], reply of the command]
 * </pre>
 *
 * Without slots, the step covers the master's own slots. With slots, it covers their keys except the listed ones. The
 * reply to a read lists each migrating slot with the keys that have not left yet.
 */
final class ShardCommands implements CommandGroup {
    enum Kind implements CommandDefinition {
        READ("_shard.read", CommandFlag.READONLY),
        WRITE("_shard.write", CommandFlag.WRITE);

        private final String command;
        private final int flag;

        Kind(String command, int flag) {
            this.command = command;
            this.flag = flag;
        }

        @Override
        public CommandSpec spec(CommandCatalogue catalogue) {
            int flags = flag | CommandFlag.ADMIN | CommandFlag.NOSCRIPT | CommandFlag.SKIP_SLOWLOG;
            return CommandSpec.of(command, -5, flags | CommandFlag.SKIP_MONITOR | CommandFlag.NO_MULTI, 0);
        }

        /** Returns the request for one step of {@code request}. */
        byte[][] wrap(int database, List<Integer> slots, List<byte[]> excluded, Args request) {
            List<byte[]> words = new ArrayList<>(List.of(Bytes.latin1(command), number(database)));
            words.add(number(slots.size()));
            slots.forEach(slot -> words.add(number(slot)));
            words.add(number(excluded.size()));
            words.addAll(excluded);
            words.addAll(Arrays.asList(request.toArray()));
            return words.toArray(new byte[0][]);
        }

        private static byte[] number(int value) {
            return Bytes.latin1(Integer.toString(value));
        }
    }

    private record Step(SlotSet slots, Set<String> excluded, boolean isSupplement, Caller caller)
            implements Shards.Step {
        @Override
        public boolean includes(byte[] key) {
            boolean isIncluded =
                    slots.get(Slots.slotOf(key)) && (excluded.isEmpty() || !excluded.contains(Bytes.text(key)));
            if (isIncluded) {
                requireReadable(caller, key);
            }
            return isIncluded;
        }
    }

    private final Supplier<ClusterState> state;
    private final CommandTable commands;
    private @Nullable Step step;

    ShardCommands(Supplier<ClusterState> state, CommandTable commands) {
        this.state = state;
        this.commands = commands;
    }

    Shards.@Nullable Step step() {
        return step;
    }

    @Override
    public CommandDefinition[] definitions() {
        return Kind.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        Args args = call.args();
        Database db = call.db(number(args, 1, Integer.MAX_VALUE));
        int keyCountAt = 3 + number(args, 2, args.count() - 5);
        int commandAt = keyCountAt + 1 + number(args, keyCountAt, args.count() - keyCountAt - 2);
        SlotSet slots = new SlotSet();
        for (int i = 3; i < keyCountAt; i++) {
            slots.set(number(args, i, Slots.COUNT - 1));
        }
        Set<String> excluded = new HashSet<>(); // never iterated
        for (int i = keyCountAt + 1; i < commandAt; i++) {
            excluded.add(args.text(i));
        }
        Args request = Args.of(Arrays.copyOfRange(args.toArray(), commandAt, args.count()));
        EngineCall engineCall = EngineCall.of(call);
        Command command = require((Kind) definition, request, engineCall, db);

        SlotSet own = state.get().myself().slots();
        call.reply().array(3);
        call.reply().bulk((slots.isEmpty() ? own : held(slots)).toBytes());
        writeMigrations(engineCall, db, definition == Kind.READ && slots.isEmpty());
        int selected = engineCall.session().database();
        engineCall.session().setDatabase(db.index());
        step = new Step(slots.isEmpty() ? own : slots, excluded, !slots.isEmpty(), engineCall.caller());
        try {
            engineCall.delegate(command, request);
        } finally {
            step = null;
            engineCall.session().setDatabase(selected);
        }
        return call.reply().done();
    }

    /** Returns those of the slots that this master imports or owns, and has not begun to pass on. */
    private SlotSet held(SlotSet slots) {
        ClusterState cluster = state.get();
        SlotSet held = new SlotSet();
        slots.forEach(slot -> {
            if (cluster.importingFrom(slot) != null
                    || (cluster.myself().slots().get(slot) && cluster.migratingTo(slot) == null)) {
                held.set(slot);
            }
        });
        return held;
    }

    private static int number(Args args, int index, int max) {
        return (int) NumericArgs.parseLong(args, index, 0, max, "ERR syntax error");
    }

    private Command require(Kind kind, Args request, EngineCall call, Database db) {
        Command command = commands.findOriginal(request.text(0));
        if (command == null
                || command.spec().module() == null
                || command.name().startsWith("_")
                || command.hasKeys()
                || !command.spec().acceptsArgCount(request.count())
                || (kind == Kind.READ && command.has(CommandFlag.WRITE))) {
            throw new CommandError("ERR the request is not a command that a module runs on all shards");
        }
        if (call.caller().isRestricted()
                && call.session().user().checkPermissions(command, request, db.index()) != null) {
            throw new CommandError("NOPERM masteruser has no permissions to run the '" + command.name() + "' command");
        }
        return command;
    }

    /** Any client can send these commands. Omitting a forbidden key instead would make the merged result partial. */
    private static void requireReadable(Caller caller, byte[] key) {
        if (caller.isRestricted() && !caller.session().user().mayReadKey(key)) {
            throw new CommandError("NOPERM masteruser has no permissions to read a key that the request covers");
        }
    }

    private void writeMigrations(EngineCall call, Database db, boolean wanted) {
        Reply reply = call.reply();
        ClusterState cluster = state.get();
        int start = reply.out().length();
        int count = 0;
        SlotSet open = cluster.openSlots();
        for (int slot = wanted ? open.next(0) : -1; slot >= 0; slot = open.next(slot + 1)) {
            KnownNode target = cluster.migratingTo(slot);
            if (target != null && cluster.myself().slots().get(slot)) {
                List<byte[]> keys = db.keysInSlot(slot, Integer.MAX_VALUE);
                keys.forEach(key -> requireReadable(call.caller(), key));
                reply.array(3);
                reply.integer(slot);
                reply.bulk(target.id());
                reply.bulks(keys);
                count++;
            }
        }
        reply.out().insertArrayHeader(start, count);
    }
}
