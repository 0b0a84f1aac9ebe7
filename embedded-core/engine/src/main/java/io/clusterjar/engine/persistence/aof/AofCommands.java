package io.clusterjar.engine.persistence.aof;

import static io.clusterjar.engine.command.CommandFlag.ADMIN;
import static io.clusterjar.engine.command.CommandFlag.NOSCRIPT;
import static io.clusterjar.engine.command.CommandFlag.NO_ASYNC_LOADING;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.core.EngineCall;

/** {@code BGREWRITEAOF}. */
public final class AofCommands implements CommandGroup {
    private enum Row implements CommandDefinition {
        BGREWRITEAOF;

        private static final CommandSpec SPEC =
                CommandSpec.of("bgrewriteaof", 1, ADMIN | NO_ASYNC_LOADING | NOSCRIPT, 0);

        @Override
        public CommandSpec spec() {
            return SPEC;
        }
    }

    private final AppendOnlyFile aof;

    public AofCommands(AppendOnlyFile aof) {
        this.aof = aof;
    }

    @Override
    public CommandDefinition[] definitions() {
        return Row.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        if (aof.isRewriting()) {
            throw new CommandError("ERR Background append only file rewriting already in progress");
        }
        if (!aof.canRewrite() || !EngineCall.of(call).mayBlock()) { // in a transaction, start after EXEC
            aof.scheduleRewrite();
            return call.reply().status("Background append only file rewriting scheduled");
        }
        if (!aof.rewrite()) {
            throw new CommandError("ERR Can't execute an AOF background rewriting. Please check the server logs for "
                    + "more information.");
        }
        return call.reply().status("Background append only file rewriting started");
    }
}
