package io.clusterjar.engine.command.list;

import static io.clusterjar.engine.command.CommandFlag.BLOCKING;
import static io.clusterjar.engine.command.CommandFlag.DENYOOM;
import static io.clusterjar.engine.command.CommandFlag.FAST;
import static io.clusterjar.engine.command.CommandFlag.MOVABLEKEYS;
import static io.clusterjar.engine.command.CommandFlag.NULL_STRING;
import static io.clusterjar.engine.command.CommandFlag.READONLY;
import static io.clusterjar.engine.command.CommandFlag.WRITE;
import static io.clusterjar.engine.command.KeyFlag.ACCESS;
import static io.clusterjar.engine.command.KeyFlag.DELETE;
import static io.clusterjar.engine.command.KeyFlag.INSERT;
import static io.clusterjar.engine.command.KeyFlag.RO;
import static io.clusterjar.engine.command.KeyFlag.RW;
import static io.clusterjar.engine.command.KeyFlag.UPDATE;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.KeySpec;

/** Metadata of the list commands. */
enum ListCommand implements CommandDefinition {
    BLMOVE(
            "blmove",
            6,
            BLOCKING | DENYOOM | WRITE | NULL_STRING,
            KeySpec.key(1, RW | ACCESS | DELETE),
            KeySpec.key(2, RW | INSERT)),
    BLMPOP("blmpop", -5, BLOCKING | MOVABLEKEYS | WRITE, KeySpec.counted(2, RW | ACCESS | DELETE)),
    BLPOP("blpop", -3, BLOCKING | WRITE, KeySpec.keys(1, -2, RW | ACCESS | DELETE)),
    BRPOP("brpop", -3, BLOCKING | WRITE, KeySpec.keys(1, -2, RW | ACCESS | DELETE)),
    BRPOPLPUSH(
            "brpoplpush",
            4,
            BLOCKING | DENYOOM | WRITE | NULL_STRING,
            KeySpec.key(1, RW | ACCESS | DELETE),
            KeySpec.key(2, RW | INSERT)),
    LINDEX("lindex", 3, READONLY, KeySpec.key(1, RO | ACCESS)),
    LINSERT("linsert", 5, DENYOOM | WRITE, KeySpec.key(1, RW | INSERT)),
    LLEN("llen", 2, FAST | READONLY, KeySpec.key(1, RO)),
    LMOVE("lmove", 5, DENYOOM | WRITE, KeySpec.key(1, RW | ACCESS | DELETE), KeySpec.key(2, RW | INSERT)),
    LMPOP("lmpop", -4, MOVABLEKEYS | WRITE, KeySpec.counted(1, RW | ACCESS | DELETE)),
    LPOP("lpop", -2, FAST | WRITE, KeySpec.key(1, RW | ACCESS | DELETE)),
    LPOS("lpos", -3, READONLY, KeySpec.key(1, RO | ACCESS)),
    LPUSH("lpush", -3, DENYOOM | FAST | WRITE, KeySpec.key(1, RW | INSERT)),
    LPUSHX("lpushx", -3, DENYOOM | FAST | WRITE, KeySpec.key(1, RW | INSERT)),
    LRANGE("lrange", 4, READONLY, KeySpec.key(1, RO | ACCESS)),
    LREM("lrem", 4, WRITE, KeySpec.key(1, RW | DELETE)),
    LSET("lset", 4, DENYOOM | WRITE, KeySpec.key(1, RW | UPDATE)),
    LTRIM("ltrim", 4, WRITE, KeySpec.key(1, RW | DELETE)),
    RPOP("rpop", -2, FAST | WRITE, KeySpec.key(1, RW | ACCESS | DELETE)),
    RPOPLPUSH("rpoplpush", 3, DENYOOM | WRITE, KeySpec.key(1, RW | ACCESS | DELETE), KeySpec.key(2, RW | INSERT)),
    RPUSH("rpush", -3, DENYOOM | FAST | WRITE, KeySpec.key(1, RW | INSERT)),
    RPUSHX("rpushx", -3, DENYOOM | FAST | WRITE, KeySpec.key(1, RW | INSERT));

    private final CommandSpec spec;

    ListCommand(String name, int arity, int flags, KeySpec... keys) {
        spec = CommandSpec.of(name, arity, flags, AclCategory.LIST, keys);
    }

    @Override
    public CommandSpec spec() {
        return spec;
    }
}
