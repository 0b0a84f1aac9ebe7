package io.clusterjar.engine.command.list;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandGroup;

/** Dispatches the list commands. */
public final class ListCommands implements CommandGroup {
    @Override
    public CommandDefinition[] definitions() {
        return ListCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        return switch ((ListCommand) definition) {
            case BLMOVE -> ListMoves.blmove(call);
            case BLMPOP -> ListPops.blmpop(call);
            case BLPOP -> ListPops.blockingPop(call, true);
            case BRPOP -> ListPops.blockingPop(call, false);
            case BRPOPLPUSH -> ListMoves.brpoplpush(call);
            case LINDEX -> ListReads.lindex(call);
            case LINSERT -> ListWrites.linsert(call);
            case LLEN -> ListReads.llen(call);
            case LMOVE -> ListMoves.lmove(call);
            case LMPOP -> ListPops.lmpop(call);
            case LPOP -> ListPops.pop(call, true);
            case LPOS -> ListReads.lpos(call);
            case LPUSH -> ListWrites.push(call, true, false);
            case LPUSHX -> ListWrites.push(call, true, true);
            case LRANGE -> ListReads.lrange(call);
            case LREM -> ListWrites.lrem(call);
            case LSET -> ListWrites.lset(call);
            case LTRIM -> ListWrites.ltrim(call);
            case RPOP -> ListPops.pop(call, false);
            case RPOPLPUSH -> ListMoves.rpoplpush(call);
            case RPUSH -> ListWrites.push(call, false, false);
            case RPUSHX -> ListWrites.push(call, false, true);
        };
    }
}
