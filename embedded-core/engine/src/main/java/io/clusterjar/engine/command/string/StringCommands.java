package io.clusterjar.engine.command.string;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandGroup;

/** Dispatches the string commands. */
public final class StringCommands implements CommandGroup {
    @Override
    public CommandDefinition[] definitions() {
        return StringCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        return switch ((StringCommand) definition) {
            case APPEND -> StringEdits.append(call);
            case DECR -> StringCounters.add(call, -1);
            case DECRBY -> StringCounters.decrBy(call);
            case DELEX -> ConditionalDeletes.delEx(call);
            case DELIFEQ -> ConditionalDeletes.delIfEq(call);
            case DIGEST -> ConditionalDeletes.digest(call);
            case GET -> StringReads.get(call);
            case GETDEL -> StringWrites.getDel(call);
            case GETEX -> StringWrites.getEx(call);
            case GETRANGE, SUBSTR -> StringReads.getRange(call);
            case GETSET -> StringWrites.getSet(call);
            case INCR -> StringCounters.add(call, 1);
            case INCRBY -> StringCounters.incrBy(call);
            case INCRBYFLOAT -> StringCounters.incrByFloat(call);
            case INCREX -> IncrExCommand.run(call);
            case LCS -> LcsCommand.run(call);
            case MGET -> StringReads.mget(call);
            case MSET -> StringWrites.mset(call);
            case MSETEX -> MsetExCommand.run(call);
            case MSETNX -> StringWrites.msetNx(call);
            case PSETEX -> StringWrites.setEx(call, 1);
            case SET -> StringWrites.set(call);
            case SETEX -> StringWrites.setEx(call, 1000);
            case SETNX -> StringWrites.setNx(call);
            case SETRANGE -> StringEdits.setRange(call);
            case STRLEN -> StringReads.strlen(call);
        };
    }
}
