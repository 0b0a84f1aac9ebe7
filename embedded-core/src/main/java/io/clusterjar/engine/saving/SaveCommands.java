package io.clusterjar.engine.saving;

import io.clusterjar.command.Call;
import io.clusterjar.command.CallOutcome;
import io.clusterjar.command.CommandError;
import io.clusterjar.command.CommandGroup;
import io.clusterjar.command.CommandRow;
import io.clusterjar.engine.EngineCall;

/** The handlers of {@code SAVE}, {@code BGSAVE} and {@code LASTSAVE}. */
public final class SaveCommands implements CommandGroup {
    private final Saving saving;

    public SaveCommands(Saving saving) {
        this.saving = saving;
    }

    @Override
    public CommandRow[] rows() {
        return SaveCommand.values();
    }

    @Override
    public CallOutcome run(CommandRow row, Call call) {
        return switch ((SaveCommand) row) {
            case BGSAVE -> bgsave(call);
            case LASTSAVE -> call.reply().integer(saving.lastSaveSeconds());
            case SAVE -> save(call);
        };
    }

    private CallOutcome save(Call call) {
        checkNotSaving();
        return saving.save() ? call.reply().ok() : call.reply().error("ERR");
    }

    private void checkNotSaving() {
        saving.makeWay();
        if (saving.childWrites()) {
            throw new CommandError("ERR Background save already in progress");
        }
    }

    private CallOutcome bgsave(Call call) {
        int words = call.args().count();
        if (words > 2 || words == 2 && !call.args().is(1, "schedule")) {
            throw CommandError.syntax();
        }
        checkNotSaving();
        boolean busy = saving.hindrance() != null;
        if (busy && words == 1) {
            throw new CommandError("ERR Another child process is active (AOF?): can't BGSAVE right now. Use BGSAVE "
                    + "SCHEDULE in order to schedule a BGSAVE whenever possible.");
        }
        if (busy || !EngineCall.of(call).mayWait()) { // in a transaction, start after it ends
            saving.schedule();
            return call.reply().status("Background saving scheduled");
        }
        saving.begin();
        return call.reply().status("Background saving started");
    }
}
