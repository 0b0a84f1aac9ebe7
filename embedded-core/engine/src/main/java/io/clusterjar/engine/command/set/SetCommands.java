package io.clusterjar.engine.command.set;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandGroup;

/** Dispatches the set commands. */
public final class SetCommands implements CommandGroup {
    @Override
    public CommandDefinition[] definitions() {
        return SetCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        return switch ((SetCommand) definition) {
            case SADD -> SetWrites.sadd(call);
            case SCARD -> SetReads.scard(call);
            case SDIFF -> SetAlgebra.sdiff(call);
            case SDIFFSTORE -> SetAlgebra.sdiffstore(call);
            case SINTER -> SetAlgebra.sinter(call);
            case SINTERCARD -> SetAlgebra.sintercard(call);
            case SINTERSTORE -> SetAlgebra.sinterstore(call);
            case SISMEMBER -> SetReads.sismember(call);
            case SMEMBERS -> SetReads.smembers(call);
            case SMISMEMBER -> SetReads.smismember(call);
            case SMOVE -> SetWrites.smove(call);
            case SPOP -> SetRandom.spop(call);
            case SRANDMEMBER -> SetRandom.srandmember(call);
            case SREM -> SetWrites.srem(call);
            case SSCAN -> SetReads.sscan(call);
            case SUNION -> SetAlgebra.sunion(call);
            case SUNIONSTORE -> SetAlgebra.sunionstore(call);
        };
    }
}
