package io.clusterjar.engine.core;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandCatalogue;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.CommandTrait;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.KeyFlag;
import io.clusterjar.engine.command.KeySpec;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.store.ValueType;
import java.util.Arrays;
import java.util.function.LongConsumer;

/** Minimal commands for testing the engine's dispatch, blocking and propagation. */
final class TestCommands implements CommandGroup {
    private enum Row implements CommandDefinition {
        T_PING("t.ping", -1, CommandFlag.FAST | CommandFlag.LOADING | CommandFlag.STALE),
        T_AUTH("t.auth", 2, CommandFlag.NO_AUTH | CommandFlag.LOADING | CommandFlag.STALE),
        T_DB("t.db", 2, CommandFlag.FAST | CommandFlag.LOADING | CommandFlag.STALE),
        T_DEL("t.del", -2, CommandFlag.WRITE, KeySpec.keys(1, -1, KeyFlag.RM)),
        T_PEXPIREAT("t.pexpireat", 3, CommandFlag.WRITE, KeySpec.key(1, KeyFlag.RW)),
        /** Pops the string at the first existing key, or blocks: {@code t.take key [key ...] timeoutMs}. */
        T_TAKE("t.take", -3, CommandFlag.WRITE | CommandFlag.BLOCKING, KeySpec.keys(1, -2, KeyFlag.RW)),
        ASKING("asking", 1, CommandFlag.FAST),
        T_PARK("t.park", 2, CommandFlag.BLOCKING),
        T_SAVE("t.save", 1, CommandFlag.ADMIN | CommandFlag.NO_MULTI),
        T_MUTE("t.mute", 2, CommandFlag.LOADING | CommandFlag.STALE),
        /** Advances the clock by the given milliseconds. */
        T_SLEEP("t.sleep", 2, 0),
        T_TWO("t.two", 3, CommandFlag.WRITE, KeySpec.keys(1, 2, KeyFlag.RW)),
        /**
         * Runs a nested command in RESP3 on another database and returns its raw reply: {@code t.within db command
         * ...}.
         */
        T_WITHIN("t.within", -3, CommandFlag.WRITE),
        T_BOX("t.box", -2, 0),
        T_BOX_GET("t.box|get", 3, 0);

        private final CommandSpec spec;

        Row(String name, int arity, int flags, KeySpec... keys) {
            spec = CommandSpec.of(name, arity, flags, 0, keys);
        }

        @Override
        public CommandSpec spec(CommandCatalogue catalogue) {
            return spec;
        }

        @Override
        public CommandTrait trait() {
            return this == ASKING ? CommandTrait.ASKING : CommandTrait.NONE;
        }
    }

    private final Engine engine;
    private final LongConsumer sleep;

    TestCommands(Engine engine, LongConsumer sleep) {
        this.engine = engine;
        this.sleep = sleep;
    }

    @Override
    public CommandDefinition[] definitions() {
        return Row.values();
    }

    @Override
    public CallOutcome run(CommandDefinition row, Call call) {
        Connection client = EngineCall.of(call).connection();
        return switch ((Row) row) {
            case T_PING -> call.reply().status("PONG");
            case T_AUTH -> {
                client.authenticate(engine.access().users().defaultUser());
                yield call.reply().ok();
            }
            case T_DB -> {
                int index = (int) NumericArgs.parseLong(call.args(), 1);
                call.db(index);
                client.session().setDatabase(index);
                yield call.reply().ok();
            }
            case T_DEL -> delete(call);
            case T_PEXPIREAT -> {
                KeyEntry entry = call.writeEntry(1);
                if (entry == null) {
                    yield call.reply().integer(0);
                }
                call.db().setExpire(entry, NumericArgs.parseLong(call.args(), 2));
                call.changed(1, KeyEvent.GENERIC, "expire");
                yield call.reply().integer(1);
            }
            case T_TAKE -> take(call);
            case ASKING -> {
                client.session().setAsking(true);
                yield call.reply().ok();
            }
            case T_PARK -> {
                long timeoutMs = NumericArgs.parseLong(call.args(), 1);
                yield EngineCall.of(call).park(timeoutMs, () -> client.out().status("LATE"));
            }
            case T_SAVE -> call.reply().ok();
            case T_MUTE -> {
                ReplyMode replies = client.session().replies();
                replies.on();
                if (call.args().is(1, "off")) {
                    replies.off();
                } else if (call.args().is(1, "skip")) {
                    replies.skipNext();
                    yield call.noReply();
                }
                yield call.reply().ok();
            }
            case T_SLEEP -> {
                sleep.accept(NumericArgs.parseLong(call.args(), 1));
                yield call.reply().ok();
            }
            case T_TWO -> {
                call.propagateNothing();
                call.propagateAlso("SET".getBytes(), call.args().copy(1), "1".getBytes());
                call.propagateAlso("SET".getBytes(), call.args().copy(2), "2".getBytes());
                call.dirty(2);
                yield call.reply().ok();
            }
            case T_WITHIN -> within(EngineCall.of(call));
            case T_BOX, T_BOX_GET -> call.reply().status(((Row) row).spec.name());
        };
    }

    private CallOutcome within(EngineCall call) {
        byte[][] all = call.args().toArray();
        Args args = Args.of(Arrays.copyOfRange(all, 2, all.length));
        RespWriter out = new RespWriter();
        out.version(3);
        Caller inner = call.caller().nested(out);
        inner.session().setDatabase((int) NumericArgs.parseLong(call.args(), 1));
        Command command = engine.commands().find(args);
        assert command != null;
        call.run(inner, command, args);
        return call.reply().bulk(out.buffer(), 0, out.length());
    }

    private static CallOutcome delete(Call call) {
        int deleted = 0;
        for (int word = 1; word < call.args().count(); word++) {
            if (call.writeEntry(word) != null && call.remove(word)) {
                call.changed(word, KeyEvent.GENERIC, "del");
                deleted++;
            }
        }
        return call.reply().integer(deleted);
    }

    private static CallOutcome take(Call call) {
        int last = call.args().count() - 2;
        long timeoutMs = NumericArgs.parseLong(call.args(), last + 1);
        for (int word = 1; word <= last; word++) {
            KeyEntry entry = call.writeEntry(word);
            if (entry != null) {
                StringValue value = call.write(word, StringValue.class);
                assert value != null;
                byte[] bytes = value.toBytes();
                call.remove(word);
                call.changed(word, KeyEvent.GENERIC, "del");
                call.propagateAs("DEL".getBytes(), call.args().copy(word));
                call.reply().array(2);
                call.reply().bulk(call.args().copy(word));
                return call.reply().bulk(bytes);
            }
        }
        return call.blockForKeys(1, last, ValueType.STRING, timeoutMs);
    }
}
