package io.clusterjar.engine.command.hash;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandGroup;

/** Dispatches the hash commands. */
public final class HashCommands implements CommandGroup {
    @Override
    public CommandDefinition[] definitions() {
        return HashCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        return switch ((HashCommand) definition) {
            case HDEL -> HashWrites.hdel(call);
            case HEXISTS -> HashReads.hexists(call);
            case HGET -> HashReads.hget(call);
            case HGETALL -> HashReads.hgetAll(call);
            case HINCRBY -> HashCounters.hincrBy(call);
            case HINCRBYFLOAT -> HashCounters.hincrByFloat(call);
            case HKEYS -> HashReads.hkeys(call);
            case HLEN -> HashReads.hlen(call);
            case HMGET -> HashReads.hmget(call);
            case HMSET -> HashWrites.hmset(call);
            case HRANDFIELD -> HashRandom.hrandField(call);
            case HSCAN -> HashScan.hscan(call);
            case HSET -> HashWrites.hset(call);
            case HSETNX -> HashWrites.hsetNx(call);
            case HSTRLEN -> HashReads.hstrlen(call);
            case HVALS -> HashReads.hvals(call);
        };
    }
}
