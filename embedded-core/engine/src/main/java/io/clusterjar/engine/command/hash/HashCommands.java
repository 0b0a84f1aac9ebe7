package io.clusterjar.engine.command.hash;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.hash.FieldRequest.Option;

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
            case HEXPIRE -> HashTtls.hexpire(call, "hexpire", Option.EX);
            case HEXPIREAT -> HashTtls.hexpire(call, "hexpireat", Option.EXAT);
            case HEXPIRETIME -> HashTtls.httl(call, Option.EXAT);
            case HGET -> HashReads.hget(call);
            case HGETALL -> HashReads.hgetAll(call);
            case HGETDEL -> HashGetAndChange.hgetDel(call);
            case HGETEX -> HashGetAndChange.hgetEx(call);
            case HINCRBY -> HashCounters.hincrBy(call);
            case HINCRBYFLOAT -> HashCounters.hincrByFloat(call);
            case HKEYS -> HashReads.hkeys(call);
            case HLEN -> HashReads.hlen(call);
            case HMGET -> HashReads.hmget(call);
            case HMSET -> HashWrites.hmset(call);
            case HPERSIST -> HashTtls.hpersist(call);
            case HPEXPIRE -> HashTtls.hexpire(call, "hpexpire", Option.PX);
            case HPEXPIREAT -> HashTtls.hexpire(call, "hpexpireat", Option.PXAT);
            case HPEXPIRETIME -> HashTtls.httl(call, Option.PXAT);
            case HPTTL -> HashTtls.httl(call, Option.PX);
            case HRANDFIELD -> HashRandom.hrandField(call);
            case HSCAN -> HashScan.hscan(call);
            case HSET -> HashWrites.hset(call);
            case HSETEX -> HashSetEx.hsetEx(call);
            case HSETNX -> HashWrites.hsetNx(call);
            case HSTRLEN -> HashReads.hstrlen(call);
            case HTTL -> HashTtls.httl(call, Option.EX);
            case HVALS -> HashReads.hvals(call);
        };
    }
}
