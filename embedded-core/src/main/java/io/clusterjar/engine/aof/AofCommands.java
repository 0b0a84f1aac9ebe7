package io.clusterjar.engine.aof;

import static io.clusterjar.command.CommandFlag.ADMIN;
import static io.clusterjar.command.CommandFlag.NOSCRIPT;
import static io.clusterjar.command.CommandFlag.NO_ASYNC_LOADING;

import io.clusterjar.command.Call;
import io.clusterjar.command.CallOutcome;
import io.clusterjar.command.CommandError;
import io.clusterjar.command.CommandGroup;
import io.clusterjar.command.CommandRow;
import io.clusterjar.command.CommandSpec;
import io.clusterjar.engine.EngineCall;

/** {@code BGREWRITEAOF}. */
public final class AofCommands implements CommandGroup {
    private enum Row implements CommandRow {
        BGREWRITEAOF;

        private static final CommandSpec SPEC =
                CommandSpec.of("bgrewriteaof", 1, ADMIN | NO_ASYNC_LOADING | NOSCRIPT, 0);

        @Override
        public CommandSpec spec() {
            return SPEC;
        }
    }

    private final AppendOnlyFile log;

    public AofCommands(AppendOnlyFile log) {
        this.log = log;
    }

    @Override
    public CommandRow[] rows() {
        return Row.values();
    }

    @Override
    public CallOutcome run(CommandRow row, Call call) {
        if (log.rewrites()) {
            throw new CommandError("ERR Background append only file rewriting already in progress");
        }
        if (!log.mayRewrite() || !EngineCall.of(call).mayWait()) { // in a transaction, start after EXEC
            log.schedule();
            return call.reply().status("Background append only file rewriting scheduled");
        }
        if (!log.rewrite()) {
            throw new CommandError("ERR Can't execute an AOF background rewriting. Please check the server logs for "
                    + "more information.");
        }
        return call.reply().status("Background append only file rewriting started");
    }
}
