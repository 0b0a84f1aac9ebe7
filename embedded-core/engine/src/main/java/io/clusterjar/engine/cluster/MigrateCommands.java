package io.clusterjar.engine.cluster;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.KeyFinder;
import io.clusterjar.engine.command.KeyFlag;
import io.clusterjar.engine.command.KeySpec;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Redaction;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.protocol.Args;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Parses {@code MIGRATE} and passes the request to {@link KeyMigrator}. */
final class MigrateCommands implements CommandGroup {
    private static final long DEFAULT_TIMEOUT_MS = 1000;

    private final KeyMigrator migrations;

    MigrateCommands(KeyMigrator migrations, Engine engine) {
        this.migrations = migrations;
        engine.stats().migrateSockets = migrations::socketCount;
    }

    /** Creates the command for a node that is not in cluster mode. */
    static MigrateCommands standalone(Net net, Engine engine) {
        return new MigrateCommands(new KeyMigrator(net, engine.timers(), engine.clock()), engine);
    }

    enum Row implements CommandDefinition {
        MIGRATE;

        private final CommandSpec spec = CommandSpec.of(
                "migrate",
                -6,
                CommandFlag.WRITE | CommandFlag.MOVABLEKEYS | CommandFlag.MOVES_KEYS,
                AclCategory.KEYSPACE | AclCategory.DANGEROUS,
                new KeySpec.Custom(KeySpec.key(3, Flags.KEY), Row::findKeys),
                new KeySpec.Custom(
                        new KeySpec.Keyword("KEYS", -2, -1, 1, 0, Flags.KEY | KeyFlag.INCOMPLETE),
                        (finder, args, keySpec, used) -> {} /* the first spec finds all keys */));

        /** A holder class, because an enum cannot read its own static constants while its values are constructed. */
        private static final class Flags {
            static final int KEY = KeyFlag.RW | KeyFlag.ACCESS | KeyFlag.DELETE;
        }

        @Override
        public CommandSpec spec() {
            return spec;
        }

        /** Finds the key after the port, or the keys after {@code KEYS}. The handler rejects a request with both. */
        private static void findKeys(KeyFinder finder, Args args, KeySpec keySpec, boolean used) {
            for (int index = 6; index < args.count(); index++) {
                if (args.is(index, "auth")) {
                    index++;
                } else if (args.is(index, "auth2")) {
                    index += 2;
                } else if (args.is(index, "keys")) {
                    for (int key = index + 1; key < args.count() && args.length(3) == 0; key++) {
                        finder.add(key, keySpec.flags());
                    }
                    return;
                }
            }
            finder.add(3, keySpec.flags());
        }

        @Override
        public Redaction redaction() {
            return Row::markPassword;
        }

        private static void markPassword(Args args, BitSet secretIndexes) {
            for (int index = 6; index < args.count(); index++) {
                int remaining = args.count() - 1 - index;
                if (args.is(index, "auth") && remaining >= 1) {
                    secretIndexes.set(++index);
                } else if (args.is(index, "auth2") && remaining >= 2) {
                    secretIndexes.set(++index);
                    secretIndexes.set(++index);
                } else if (!args.is(index, "copy") && !args.is(index, "replace")) {
                    return;
                }
            }
        }
    }

    @Override
    public CommandDefinition[] definitions() {
        return Row.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        Migration.Options options = parse(call);
        List<byte[]> present = new ArrayList<>(options.keys().size());
        for (byte[] key : options.keys()) {
            if (call.readEntry(call.db(), key) != null) {
                present.add(key);
            }
        }
        if (present.isEmpty()) {
            return call.reply().status("NOKEY");
        }
        EngineCall engineCall = EngineCall.of(call);
        if (!engineCall.mayBlock()) {
            throw new CommandError("ERR MIGRATE is not supported in transactions and scripts");
        }
        migrations.start(options.withKeys(present), engineCall);
        return engineCall.park(0, null);
    }

    private static Migration.Options parse(Call call) {
        Args args = call.args();
        boolean copy = false;
        boolean replace = false;
        byte[] user = null;
        byte[] password = null;
        int firstKey = 3;
        int keyCount = 1;
        for (int index = 6; index < args.count(); index++) {
            int remaining = args.count() - 1 - index;
            if (args.is(index, "copy")) {
                copy = true;
            } else if (args.is(index, "replace")) {
                replace = true;
            } else if (args.is(index, "auth") && remaining >= 1) {
                password = args.copy(++index);
            } else if (args.is(index, "auth2") && remaining >= 2) {
                user = args.copy(++index);
                password = args.copy(++index);
            } else if (args.is(index, "keys")) {
                if (args.length(3) != 0) {
                    throw new CommandError(
                            "ERR When using MIGRATE KEYS option, the key argument must be set to the empty "
                                    + "string");
                }
                firstKey = index + 1;
                keyCount = remaining;
                break;
            } else {
                throw CommandError.syntax();
            }
        }
        long timeoutMs = NumericArgs.parseLong(args, 5);
        long database = NumericArgs.parseLong(args, 4);
        List<byte[]> keys = new ArrayList<>(keyCount);
        for (int i = 0; i < keyCount; i++) {
            keys.add(args.copy(firstKey + i));
        }
        return new Migration.Options(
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
