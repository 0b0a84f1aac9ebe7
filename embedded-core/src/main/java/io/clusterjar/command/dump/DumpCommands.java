package io.clusterjar.command.dump;

import io.clusterjar.command.Call;
import io.clusterjar.command.CallOutcome;
import io.clusterjar.command.CommandDefinition;
import io.clusterjar.command.CommandError;
import io.clusterjar.command.CommandGroup;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.persistence.DumpPayload;
import io.clusterjar.store.KeyEntry;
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
            payload =
                    DumpPayload.encode(entry.value(), call.config().flag(ConfigKey.RDBCOMPRESSION), call::hasMemoryFor);
        } catch (UncheckedIOException e) { // Reported to the client, so not logged.
            throw CommandError.outOfMemory();
        }
        return call.reply().bulk(payload);
    }
}
