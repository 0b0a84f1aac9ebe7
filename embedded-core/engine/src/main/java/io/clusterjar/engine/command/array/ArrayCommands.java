package io.clusterjar.engine.command.array;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandGroup;

/** Dispatches the array commands. */
public final class ArrayCommands implements CommandGroup {
    @Override
    public CommandDefinition[] definitions() {
        return ArrayCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        return switch ((ArrayCommand) definition) {
            case ARCOUNT -> ArrayReads.arcount(call);
            case ARDEL -> ArrayWrites.ardel(call);
            case ARDELRANGE -> ArrayWrites.ardelrange(call);
            case ARGET -> ArrayReads.arget(call);
            case ARGETRANGE -> ArrayReads.argetrange(call);
            case ARGREP -> ArraySearch.argrep(call);
            case ARINFO -> ArrayInfo.arinfo(call);
            case ARINSERT -> ArrayWrites.arinsert(call);
            case ARLASTITEMS -> ArrayReads.arlastitems(call);
            case ARLEN -> ArrayReads.arlen(call);
            case ARMGET -> ArrayReads.armget(call);
            case ARMSET -> ArrayWrites.armset(call);
            case ARNEXT -> ArrayReads.arnext(call);
            case AROP -> ArrayAggregates.arop(call);
            case ARRING -> ArrayWrites.arring(call);
            case ARSCAN -> ArrayReads.arscan(call);
            case ARSEEK -> ArrayWrites.arseek(call);
            case ARSET -> ArrayWrites.arset(call);
        };
    }
}
