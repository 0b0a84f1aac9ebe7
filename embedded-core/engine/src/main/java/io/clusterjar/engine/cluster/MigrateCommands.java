package io.clusterjar.engine.cluster;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Redaction;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.protocol.Args;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Parses {@code MIGRATE} and passes the request to {@link KeyMigrator}.
 *
 * <p>The timeout of {@code MIGRATE} excludes the source's own work, such as resolving the host name. A target that
 * loads its classes on a busy machine can still need more than 10 ms for its first {@code RESTORE}.
 */
final class MigrateCommands implements CommandGroup {
    private static final long DEFAULT_TIMEOUT_MS = 1000;

    private final KeyMigrator migrations;

    MigrateCommands(KeyMigrator migrations, NodeEnvironment env) {
        this.migrations = migrations;
        env.stats().migrateSockets = migrations::socketCount;
    }

    enum Handler implements CommandDefinition {
        MIGRATE;

        @Override
        public Redaction redaction() {
            return Handler::markPassword;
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
        return Handler.values();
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
