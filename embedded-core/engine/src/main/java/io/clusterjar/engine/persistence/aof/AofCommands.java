package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.core.EngineCall;

/** {@code BGREWRITEAOF}. */
public final class AofCommands implements CommandGroup {
    private enum Handler implements CommandDefinition {
        BGREWRITEAOF
    }

    private final AppendOnlyFile aof;

    public AofCommands(AppendOnlyFile aof) {
        this.aof = aof;
    }

    @Override
    public CommandDefinition[] definitions() {
        return Handler.values();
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
