package io.clusterjar.engine.persistence.snapshot;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.profile.AdminFeature;

/** The handlers of {@code SAVE}, {@code BGSAVE} and {@code LASTSAVE}. */
public final class SaveCommands implements CommandGroup {
    private final RdbPersistence persistence;

    public SaveCommands(RdbPersistence persistence) {
        this.persistence = persistence;
    }

    @Override
    public CommandDefinition[] definitions() {
        return SaveCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        return switch ((SaveCommand) definition) {
            case BGSAVE -> bgsave(call);
            case LASTSAVE -> call.reply().integer(persistence.lastSaveSeconds());
            case SAVE -> save(call);
        };
    }

    private CallOutcome save(Call call) {
        checkNotSaving();
        return persistence.save() ? call.reply().ok() : call.reply().error("ERR");
    }

    private void checkNotSaving() {
        persistence.cancelImplicitSave();
        if (persistence.isWritingRdb()) {
            throw new CommandError("ERR Background save already in progress");
        }
    }

    private CallOutcome cancel(Call call) {
        persistence.cancelImplicitSave();
        if (persistence.isSavingInBackground()) {
            persistence.cancel();
            return call.reply().status("Background saving cancelled");
        }
        if (!persistence.unschedule()) {
            throw new CommandError("ERR Background saving is currently not in progress or scheduled");
        }
        return call.reply().status("Scheduled background saving cancelled");
    }

    private CallOutcome bgsave(Call call) {
        int argCount = call.args().count();
        if (argCount == 2 && call.args().is(1, "cancel") && call.has(AdminFeature.BGSAVE_CANCEL)) {
            return cancel(call);
        }
        if (argCount > 2 || argCount == 2 && !call.args().is(1, "schedule")) {
            throw CommandError.syntax();
        }
        checkNotSaving();
        boolean busy = persistence.blockingTask() != null;
        if (busy && argCount == 1) {
            throw new CommandError("ERR Another child process is active (AOF?): can't BGSAVE right now. Use BGSAVE "
                    + "SCHEDULE in order to schedule a BGSAVE whenever possible.");
        }
        if (busy || !EngineCall.of(call).mayBlock()) { // in a transaction, start after it ends
            persistence.schedule();
            return call.reply().status("Background saving scheduled");
        }
        persistence.startBackgroundSave();
        return call.reply().status("Background saving started");
    }
}
