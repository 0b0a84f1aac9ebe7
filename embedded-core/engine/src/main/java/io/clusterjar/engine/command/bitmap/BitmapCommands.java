package io.clusterjar.engine.command.bitmap;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandGroup;

/** Dispatches the bitmap commands. */
public final class BitmapCommands implements CommandGroup {
    @Override
    public CommandDefinition[] definitions() {
        return BitmapCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        return switch ((BitmapCommand) definition) {
            case BITCOUNT -> BitReads.bitCount(call);
            case BITFIELD -> BitField.run(call, false);
            case BITFIELD_RO -> BitField.run(call, true);
            case BITOP -> BitOperation.run(call);
            case BITPOS -> BitReads.bitPos(call);
            case GETBIT -> BitReads.getBit(call);
            case SETBIT -> BitWrites.setBit(call);
        };
    }
}
