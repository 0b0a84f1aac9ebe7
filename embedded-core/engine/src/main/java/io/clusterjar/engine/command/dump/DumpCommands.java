package io.clusterjar.engine.command.dump;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.persistence.rdb.DumpPayload;
import io.clusterjar.engine.store.KeyEntry;
import java.io.UncheckedIOException;

/** Dispatches the serialisation commands and implements {@code DUMP}. */
public final class DumpCommands implements CommandGroup {
    @Override
    public CommandDefinition[] definitions() {
        return DumpCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        return switch ((DumpCommand) definition) {
            case DUMP -> dump(call);
            case RESTORE, RESTORE_ASKING -> Restore.run(call);
        };
    }

    private static CallOutcome dump(Call call) {
        KeyEntry entry = call.readEntry(1);
        if (entry == null) {
            return call.reply().nullBulk();
        }
        byte[] payload;
        try {
            payload = DumpPayload.encode(
                    call.profile().rdbDialect(),
                    entry.value().withoutReferences(),
                    call.config().flag(ConfigKey.RDBCOMPRESSION),
                    call::hasMemoryFor);
        } catch (UncheckedIOException _) { // Reported to the client, so not logged.
            throw CommandError.outOfMemory();
        }
        return call.reply().bulk(payload);
    }
}
