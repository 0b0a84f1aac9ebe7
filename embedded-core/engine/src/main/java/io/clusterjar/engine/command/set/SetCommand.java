package io.clusterjar.engine.command.set;

import static io.clusterjar.engine.command.CommandFlag.DENYOOM;
import static io.clusterjar.engine.command.CommandFlag.FAST;
import static io.clusterjar.engine.command.CommandFlag.MOVABLEKEYS;
import static io.clusterjar.engine.command.CommandFlag.READONLY;
import static io.clusterjar.engine.command.CommandFlag.WRITE;
import static io.clusterjar.engine.command.KeyFlag.ACCESS;
import static io.clusterjar.engine.command.KeyFlag.DELETE;
import static io.clusterjar.engine.command.KeyFlag.INSERT;
import static io.clusterjar.engine.command.KeyFlag.OW;
import static io.clusterjar.engine.command.KeyFlag.RO;
import static io.clusterjar.engine.command.KeyFlag.RW;
import static io.clusterjar.engine.command.KeyFlag.UPDATE;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.KeySpec;

/** Metadata of the set commands. */
enum SetCommand implements CommandDefinition {
    SADD("sadd", -3, DENYOOM | FAST | WRITE, KeySpec.key(1, RW | INSERT)),
    SCARD("scard", 2, FAST | READONLY, KeySpec.key(1, RO)),
    SDIFF("sdiff", -2, READONLY, KeySpec.keys(1, -1, RO | ACCESS)),
    SDIFFSTORE("sdiffstore", -3, DENYOOM | WRITE, KeySpec.key(1, OW | UPDATE), KeySpec.keys(2, -1, RO | ACCESS)),
    SINTER("sinter", -2, READONLY, KeySpec.keys(1, -1, RO | ACCESS)),
    SINTERCARD("sintercard", -3, MOVABLEKEYS | READONLY, KeySpec.counted(1, RO | ACCESS)),
    SINTERSTORE("sinterstore", -3, DENYOOM | WRITE, KeySpec.key(1, RW | UPDATE), KeySpec.keys(2, -1, RO | ACCESS)),
    SISMEMBER("sismember", 3, FAST | READONLY, KeySpec.key(1, RO)),
    SMEMBERS("smembers", 2, READONLY, KeySpec.key(1, RO | ACCESS)),
    SMISMEMBER("smismember", -3, FAST | READONLY, KeySpec.key(1, RO | ACCESS)),
    SMOVE("smove", 4, FAST | WRITE, KeySpec.key(1, RW | ACCESS | DELETE), KeySpec.key(2, RW | INSERT)),
    SPOP("spop", -2, FAST | WRITE, KeySpec.key(1, RW | ACCESS | DELETE)),
    SRANDMEMBER("srandmember", -2, READONLY, KeySpec.key(1, RO | ACCESS)),
    SREM("srem", -3, FAST | WRITE, KeySpec.key(1, RW | DELETE)),
    SSCAN("sscan", -3, READONLY, KeySpec.key(1, RO | ACCESS)),
    SUNION("sunion", -2, READONLY, KeySpec.keys(1, -1, RO | ACCESS)),
    SUNIONSTORE("sunionstore", -3, DENYOOM | WRITE, KeySpec.key(1, OW | UPDATE), KeySpec.keys(2, -1, RO | ACCESS));

    private final CommandSpec spec;

    SetCommand(String name, int arity, int flags, KeySpec... keys) {
        spec = CommandSpec.of(name, arity, flags, AclCategory.SET, keys);
    }

    @Override
    public CommandSpec spec() {
        return spec;
    }
}
