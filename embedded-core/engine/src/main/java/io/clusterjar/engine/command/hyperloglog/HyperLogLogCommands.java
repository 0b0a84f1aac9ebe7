package io.clusterjar.engine.command.hyperloglog;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandGroup;

/** Dispatches the HyperLogLog commands. */
public final class HyperLogLogCommands implements CommandGroup {
    @Override
    public CommandDefinition[] definitions() {
        return HyperLogLogCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        return switch ((HyperLogLogCommand) definition) {
            case PFADD -> HyperLogLogHandlers.add(call);
            case PFCOUNT -> HyperLogLogHandlers.count(call);
            case PFDEBUG -> HyperLogLogDebug.debug(call);
            case PFMERGE -> HyperLogLogHandlers.merge(call);
            case PFSELFTEST -> HyperLogLogDebug.selfTest(call);
        };
    }
}
