package io.clusterjar.engine.command.hash;

import static io.clusterjar.engine.command.CommandFlag.DENYOOM;
import static io.clusterjar.engine.command.CommandFlag.FAST;
import static io.clusterjar.engine.command.CommandFlag.READONLY;
import static io.clusterjar.engine.command.CommandFlag.WRITE;
import static io.clusterjar.engine.command.KeySpec.key;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.KeyFlag;
import io.clusterjar.engine.command.KeySpec;

/** Metadata of the hash commands. */
enum HashCommand implements CommandDefinition {
    HDEL("hdel", -3, WRITE | FAST, AclCategory.HASH, key(1, KeyFlag.RW | KeyFlag.DELETE)),
    HEXISTS("hexists", 3, READONLY | FAST, AclCategory.HASH, key(1, KeyFlag.RO)),
    HGET("hget", 3, READONLY | FAST, AclCategory.HASH, key(1, KeyFlag.RO | KeyFlag.ACCESS)),
    HGETALL("hgetall", 2, READONLY, AclCategory.HASH, key(1, KeyFlag.RO | KeyFlag.ACCESS)),
    HINCRBY(
            "hincrby",
            4,
            WRITE | DENYOOM | FAST,
            AclCategory.HASH,
            key(1, KeyFlag.RW | KeyFlag.ACCESS | KeyFlag.UPDATE)),
    HINCRBYFLOAT(
            "hincrbyfloat",
            4,
            WRITE | DENYOOM | FAST,
            AclCategory.HASH,
            key(1, KeyFlag.RW | KeyFlag.ACCESS | KeyFlag.UPDATE)),
    HKEYS("hkeys", 2, READONLY, AclCategory.HASH, key(1, KeyFlag.RO | KeyFlag.ACCESS)),
    HLEN("hlen", 2, READONLY | FAST, AclCategory.HASH, key(1, KeyFlag.RO)),
    HMGET("hmget", -3, READONLY | FAST, AclCategory.HASH, key(1, KeyFlag.RO | KeyFlag.ACCESS)),
    HMSET("hmset", -4, WRITE | DENYOOM | FAST, AclCategory.HASH, key(1, KeyFlag.RW | KeyFlag.UPDATE)),
    HRANDFIELD("hrandfield", -2, READONLY, AclCategory.HASH, key(1, KeyFlag.RO | KeyFlag.ACCESS)),
    HSCAN("hscan", -3, READONLY, AclCategory.HASH, key(1, KeyFlag.RO | KeyFlag.ACCESS)),
    HSET("hset", -4, WRITE | DENYOOM | FAST, AclCategory.HASH, key(1, KeyFlag.RW | KeyFlag.UPDATE)),
    HSETNX("hsetnx", 4, WRITE | DENYOOM | FAST, AclCategory.HASH, key(1, KeyFlag.RW | KeyFlag.INSERT)),
    HSTRLEN("hstrlen", 3, READONLY | FAST, AclCategory.HASH, key(1, KeyFlag.RO)),
    HVALS("hvals", 2, READONLY, AclCategory.HASH, key(1, KeyFlag.RO | KeyFlag.ACCESS));

    private final CommandSpec spec;

    HashCommand(String name, int arity, int flags, int categories, KeySpec... keys) {
        spec = CommandSpec.of(name, arity, flags, categories, keys);
    }

    @Override
    public CommandSpec spec() {
        return spec;
    }
}
