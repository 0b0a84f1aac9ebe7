package io.clusterjar.cluster;

import io.clusterjar.command.AclCategory;
import io.clusterjar.command.Call;
import io.clusterjar.command.CallOutcome;
import io.clusterjar.command.CommandError;
import io.clusterjar.command.CommandFlag;
import io.clusterjar.command.CommandGroup;
import io.clusterjar.command.CommandRow;
import io.clusterjar.command.CommandSpec;
import io.clusterjar.command.KeyFinder;
import io.clusterjar.command.KeyFlag;
import io.clusterjar.command.KeySpec;
import io.clusterjar.command.Secrets;
import io.clusterjar.command.Words;
import io.clusterjar.engine.Engine;
import io.clusterjar.engine.EngineCall;
import io.clusterjar.net.Net;
import io.clusterjar.protocol.Args;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Parses {@code MIGRATE} and passes the request to {@link Migrations}. */
final class MigrateCommands implements CommandGroup {
    private static final long DEFAULT_TIMEOUT_MS = 1000;

    private final Migrations migrations;

    MigrateCommands(Migrations migrations, Engine engine) {
        this.migrations = migrations;
        engine.stats().migrateSockets = migrations::socketCount;
    }

    /** Creates the command for a node that is not in cluster mode. */
    static MigrateCommands standalone(Net net, Engine engine) {
        return new MigrateCommands(new Migrations(net, engine.timers(), engine.clock()), engine);
    }

    enum Row implements CommandRow {
        MIGRATE;

        private final CommandSpec spec = CommandSpec.of(
                "migrate",
                -6,
                CommandFlag.WRITE | CommandFlag.MOVABLEKEYS | CommandFlag.MOVES_KEYS,
                AclCategory.KEYSPACE | AclCategory.DANGEROUS,
                new KeySpec.Custom(KeySpec.key(3, Flags.KEY), Row::findKeys),
                new KeySpec.Custom(
                        new KeySpec.Keyword("KEYS", -2, -1, 1, 0, Flags.KEY | KeyFlag.INCOMPLETE),
                        (finder, args, shown, used) -> {} /* the first spec finds all keys */));

        /** A holder class, because an enum cannot read its own static constants while its values are constructed. */
        private static final class Flags {
            static final int KEY = KeyFlag.RW | KeyFlag.ACCESS | KeyFlag.DELETE;
        }

        @Override
        public CommandSpec spec() {
            return spec;
        }

        /** Finds the key after the port, or the keys after {@code KEYS}. The handler rejects a request with both. */
        private static void findKeys(KeyFinder finder, Args args, KeySpec shown, boolean used) {
            for (int word = 6; word < args.count(); word++) {
                if (args.is(word, "auth")) {
                    word++;
                } else if (args.is(word, "auth2")) {
                    word += 2;
                } else if (args.is(word, "keys")) {
                    for (int key = word + 1; key < args.count() && args.length(3) == 0; key++) {
                        finder.add(key, shown.flags());
                    }
                    return;
                }
            }
            finder.add(3, shown.flags());
        }

        @Override
        public Secrets secrets() {
            return Row::markPassword;
        }

        private static void markPassword(Args args, BitSet words) {
            for (int word = 6; word < args.count(); word++) {
                int more = args.count() - 1 - word;
                if (args.is(word, "auth") && more >= 1) {
                    words.set(++word);
                } else if (args.is(word, "auth2") && more >= 2) {
                    words.set(++word);
                    words.set(++word);
                } else if (!args.is(word, "copy") && !args.is(word, "replace")) {
                    return;
                }
            }
        }
    }

    @Override
    public CommandRow[] rows() {
        return Row.values();
    }

    @Override
    public CallOutcome run(CommandRow row, Call call) {
        Migration.Order order = read(call);
        List<byte[]> present = new ArrayList<>(order.keys().size());
        for (byte[] key : order.keys()) {
            if (call.readEntry(call.db(), key) != null) {
                present.add(key);
            }
        }
        if (present.isEmpty()) {
            return call.reply().status("NOKEY");
        }
        EngineCall made = EngineCall.of(call);
        if (!made.mayWait()) {
            throw new CommandError("ERR MIGRATE is not supported in transactions and scripts");
        }
        migrations.start(order.withKeys(present), made);
        return made.park(0, null);
    }

    private static Migration.Order read(Call call) {
        Args args = call.args();
        boolean copy = false;
        boolean replace = false;
        byte[] user = null;
        byte[] password = null;
        int firstKey = 3;
        int keyCount = 1;
        for (int word = 6; word < args.count(); word++) {
            int more = args.count() - 1 - word;
            if (args.is(word, "copy")) {
                copy = true;
            } else if (args.is(word, "replace")) {
                replace = true;
            } else if (args.is(word, "auth") && more >= 1) {
                password = args.copy(++word);
            } else if (args.is(word, "auth2") && more >= 2) {
                user = args.copy(++word);
                password = args.copy(++word);
            } else if (args.is(word, "keys")) {
                if (args.length(3) != 0) {
                    throw new CommandError(
                            "ERR When using MIGRATE KEYS option, the key argument must be set to the empty "
                                    + "string");
                }
                firstKey = word + 1;
                keyCount = more;
                break;
            } else {
                throw CommandError.syntax();
            }
        }
        long timeoutMs = Words.integer(args, 5);
        long database = Words.integer(args, 4);
        List<byte[]> keys = new ArrayList<>(keyCount);
        for (int i = 0; i < keyCount; i++) {
            keys.add(args.copy(firstKey + i));
        }
        return new Migration.Order(
                args.text(1),
                args.text(2),
                database,
                timeoutMs <= 0 ? DEFAULT_TIMEOUT_MS : timeoutMs,
                copy,
                replace,
                user,
                password,
                keys,
                EngineCall.of(call).session().isAdministrative());
    }
}
