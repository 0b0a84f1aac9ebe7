package io.clusterjar.engine.command.zset;

import static io.clusterjar.engine.command.CommandFlag.BLOCKING;
import static io.clusterjar.engine.command.CommandFlag.DENYOOM;
import static io.clusterjar.engine.command.CommandFlag.FAST;
import static io.clusterjar.engine.command.CommandFlag.MOVABLEKEYS;
import static io.clusterjar.engine.command.CommandFlag.READONLY;
import static io.clusterjar.engine.command.CommandFlag.WRITE;
import static io.clusterjar.engine.command.KeyFlag.ACCESS;
import static io.clusterjar.engine.command.KeyFlag.DELETE;
import static io.clusterjar.engine.command.KeyFlag.OW;
import static io.clusterjar.engine.command.KeyFlag.RO;
import static io.clusterjar.engine.command.KeyFlag.RW;
import static io.clusterjar.engine.command.KeyFlag.UPDATE;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.KeySpec;

/** Metadata of the sorted set commands. */
enum SortedSetCommand implements CommandDefinition {
    BZMPOP("bzmpop", -5, BLOCKING | MOVABLEKEYS | WRITE, KeySpec.counted(2, RW | ACCESS | DELETE)),
    BZPOPMAX("bzpopmax", -3, BLOCKING | FAST | WRITE, KeySpec.keys(1, -2, RW | ACCESS | DELETE)),
    BZPOPMIN("bzpopmin", -3, BLOCKING | FAST | WRITE, KeySpec.keys(1, -2, RW | ACCESS | DELETE)),
    ZADD("zadd", -4, DENYOOM | FAST | WRITE, KeySpec.key(1, RW | UPDATE)),
    ZCARD("zcard", 2, FAST | READONLY, KeySpec.key(1, RO)),
    ZCOUNT("zcount", 4, FAST | READONLY, KeySpec.key(1, RO | ACCESS)),
    ZDIFF("zdiff", -3, MOVABLEKEYS | READONLY, KeySpec.counted(1, RO | ACCESS)),
    ZDIFFSTORE(
            "zdiffstore",
            -4,
            DENYOOM | MOVABLEKEYS | WRITE,
            KeySpec.key(1, OW | UPDATE),
            KeySpec.counted(2, RO | ACCESS)),
    ZINCRBY("zincrby", 4, DENYOOM | FAST | WRITE, KeySpec.key(1, RW | ACCESS | UPDATE)),
    ZINTER("zinter", -3, MOVABLEKEYS | READONLY, KeySpec.counted(1, RO | ACCESS)),
    ZINTERCARD("zintercard", -3, MOVABLEKEYS | READONLY, KeySpec.counted(1, RO | ACCESS)),
    ZINTERSTORE(
            "zinterstore",
            -4,
            DENYOOM | MOVABLEKEYS | WRITE,
            KeySpec.key(1, OW | UPDATE),
            KeySpec.counted(2, RO | ACCESS)),
    ZLEXCOUNT("zlexcount", 4, FAST | READONLY, KeySpec.key(1, RO | ACCESS)),
    ZMPOP("zmpop", -4, MOVABLEKEYS | WRITE, KeySpec.counted(1, RW | ACCESS | DELETE)),
    ZMSCORE("zmscore", -3, FAST | READONLY, KeySpec.key(1, RO | ACCESS)),
    ZPOPMAX("zpopmax", -2, FAST | WRITE, KeySpec.key(1, RW | ACCESS | DELETE)),
    ZPOPMIN("zpopmin", -2, FAST | WRITE, KeySpec.key(1, RW | ACCESS | DELETE)),
    ZRANDMEMBER("zrandmember", -2, READONLY, KeySpec.key(1, RO | ACCESS)),
    ZRANGE("zrange", -4, READONLY, KeySpec.key(1, RO | ACCESS)),
    ZRANGEBYLEX("zrangebylex", -4, READONLY, KeySpec.key(1, RO | ACCESS)),
    ZRANGEBYSCORE("zrangebyscore", -4, READONLY, KeySpec.key(1, RO | ACCESS)),
    ZRANGESTORE("zrangestore", -5, DENYOOM | WRITE, KeySpec.key(1, OW | UPDATE), KeySpec.key(2, RO | ACCESS)),
    ZRANK("zrank", -3, FAST | READONLY, KeySpec.key(1, RO | ACCESS)),
    ZREM("zrem", -3, FAST | WRITE, KeySpec.key(1, RW | DELETE)),
    ZREMRANGEBYLEX("zremrangebylex", 4, WRITE, KeySpec.key(1, RW | DELETE)),
    ZREMRANGEBYRANK("zremrangebyrank", 4, WRITE, KeySpec.key(1, RW | DELETE)),
    ZREMRANGEBYSCORE("zremrangebyscore", 4, WRITE, KeySpec.key(1, RW | DELETE)),
    ZREVRANGE("zrevrange", -4, READONLY, KeySpec.key(1, RO | ACCESS)),
    ZREVRANGEBYLEX("zrevrangebylex", -4, READONLY, KeySpec.key(1, RO | ACCESS)),
    ZREVRANGEBYSCORE("zrevrangebyscore", -4, READONLY, KeySpec.key(1, RO | ACCESS)),
    ZREVRANK("zrevrank", -3, FAST | READONLY, KeySpec.key(1, RO | ACCESS)),
    ZSCAN("zscan", -3, READONLY, KeySpec.key(1, RO | ACCESS)),
    ZSCORE("zscore", 3, FAST | READONLY, KeySpec.key(1, RO | ACCESS)),
    ZUNION("zunion", -3, MOVABLEKEYS | READONLY, KeySpec.counted(1, RO | ACCESS)),
    ZUNIONSTORE(
            "zunionstore",
            -4,
            DENYOOM | MOVABLEKEYS | WRITE,
            KeySpec.key(1, OW | UPDATE),
            KeySpec.counted(2, RO | ACCESS));

    private final CommandSpec spec;

    SortedSetCommand(String name, int arity, int flags, KeySpec... keys) {
        spec = CommandSpec.of(name, arity, flags, AclCategory.SORTEDSET, keys);
    }

    @Override
    public CommandSpec spec() {
        return spec;
    }
}
