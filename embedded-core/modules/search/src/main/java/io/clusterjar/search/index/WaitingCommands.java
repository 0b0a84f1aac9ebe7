package io.clusterjar.search.index;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.module.ModuleContext;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;

/** Wraps a group of commands, and postpones each command that needs an index whose backlog is not done. */
public record WaitingCommands(CommandGroup group, ModuleContext context) implements CommandGroup {
    /** Ends a handler that has changed nothing yet. */
    static final class IndexBusyException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        IndexBusyException() {
            super(null, null, false, false);
        }
    }

    @Override
    public CommandDefinition[] definitions() {
        return group.definitions();
    }

    @Override
    public int flags(CommandDefinition definition, Args args, int commandFlags) {
        return group.flags(definition, args, commandFlags);
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        RespWriter out = call.reply().out();
        int start = out.length();
        try {
            return group.run(definition, call);
        } catch (IndexBusyException _) {
            out.truncate(start);
            return context.postpone(call);
        }
    }
}
