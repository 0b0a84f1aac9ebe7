package io.clusterjar.command.bitmap;

import io.clusterjar.command.Call;
import io.clusterjar.command.CallOutcome;
import io.clusterjar.command.CommandDefinition;
import io.clusterjar.command.CommandGroup;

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
