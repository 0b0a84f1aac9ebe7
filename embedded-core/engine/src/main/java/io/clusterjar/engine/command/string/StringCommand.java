package io.clusterjar.engine.command.string;

import static io.clusterjar.engine.command.CommandFlag.DENYOOM;
import static io.clusterjar.engine.command.CommandFlag.FAST;
import static io.clusterjar.engine.command.CommandFlag.READONLY;
import static io.clusterjar.engine.command.CommandFlag.WRITE;
import static io.clusterjar.engine.command.KeySpec.key;
import static io.clusterjar.engine.command.KeySpec.keys;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.KeyFlag;
import io.clusterjar.engine.command.KeySpec;
import io.clusterjar.engine.protocol.Args;

/** Metadata of the string commands. */
enum StringCommand implements CommandDefinition {
    APPEND("append", 3, WRITE | DENYOOM | FAST, AclCategory.STRING, key(1, KeyFlag.RW | KeyFlag.INSERT)),
    DECR("decr", 2, WRITE | DENYOOM | FAST, AclCategory.STRING, key(1, KeyFlag.RW | KeyFlag.ACCESS | KeyFlag.UPDATE)),
    DECRBY(
            "decrby",
            3,
            WRITE | DENYOOM | FAST,
            AclCategory.STRING,
            key(1, KeyFlag.RW | KeyFlag.ACCESS | KeyFlag.UPDATE)),
    GET("get", 2, READONLY | FAST, AclCategory.STRING, key(1, KeyFlag.RO | KeyFlag.ACCESS)),
    GETDEL("getdel", 2, WRITE | FAST, AclCategory.STRING, key(1, KeyFlag.RW | KeyFlag.ACCESS | KeyFlag.DELETE)),
    GETEX("getex", -2, WRITE | FAST, AclCategory.STRING, key(1, KeyFlag.RW | KeyFlag.ACCESS | KeyFlag.UPDATE)),
    GETRANGE("getrange", 4, READONLY, AclCategory.STRING, key(1, KeyFlag.RO | KeyFlag.ACCESS)),
    GETSET(
            "getset",
            3,
            WRITE | DENYOOM | FAST,
            AclCategory.STRING,
            key(1, KeyFlag.RW | KeyFlag.ACCESS | KeyFlag.UPDATE)),
    INCR("incr", 2, WRITE | DENYOOM | FAST, AclCategory.STRING, key(1, KeyFlag.RW | KeyFlag.ACCESS | KeyFlag.UPDATE)),
    INCRBY(
            "incrby",
            3,
            WRITE | DENYOOM | FAST,
            AclCategory.STRING,
            key(1, KeyFlag.RW | KeyFlag.ACCESS | KeyFlag.UPDATE)),
    INCRBYFLOAT(
            "incrbyfloat",
            3,
            WRITE | DENYOOM | FAST,
            AclCategory.STRING,
            key(1, KeyFlag.RW | KeyFlag.ACCESS | KeyFlag.UPDATE)),
    LCS("lcs", -3, READONLY, AclCategory.STRING, keys(1, 1, KeyFlag.RO | KeyFlag.ACCESS)),
    MGET("mget", -2, READONLY | FAST, AclCategory.STRING, keys(1, -1, KeyFlag.RO | KeyFlag.ACCESS)),
    MSET("mset", -3, WRITE | DENYOOM, AclCategory.STRING, keys(1, -1, 2, KeyFlag.OW | KeyFlag.UPDATE)),
    MSETNX("msetnx", -3, WRITE | DENYOOM, AclCategory.STRING, keys(1, -1, 2, KeyFlag.OW | KeyFlag.INSERT)),
    PSETEX("psetex", 4, WRITE | DENYOOM, AclCategory.STRING, key(1, KeyFlag.OW | KeyFlag.UPDATE)),
    SET(
            "set",
            -3,
            WRITE | DENYOOM,
            AclCategory.STRING,
            new KeySpec.Varying(
                    key(1, KeyFlag.RW | KeyFlag.ACCESS | KeyFlag.UPDATE | KeyFlag.VARIABLE_FLAGS),
                    StringCommand::setKeyFlags)),
    SETEX("setex", 4, WRITE | DENYOOM, AclCategory.STRING, key(1, KeyFlag.OW | KeyFlag.UPDATE)),
    SETNX("setnx", 3, WRITE | DENYOOM | FAST, AclCategory.STRING, key(1, KeyFlag.OW | KeyFlag.INSERT)),
    SETRANGE("setrange", 4, WRITE | DENYOOM, AclCategory.STRING, key(1, KeyFlag.RW | KeyFlag.UPDATE)),
    STRLEN("strlen", 2, READONLY | FAST, AclCategory.STRING, key(1, KeyFlag.RO)),
    SUBSTR("substr", 4, READONLY, AclCategory.STRING, key(1, KeyFlag.RO | KeyFlag.ACCESS));

    private final CommandSpec spec;

    StringCommand(String name, int arity, int flags, int categories, KeySpec... keys) {
        spec = CommandSpec.of(name, arity, flags, categories, keys);
    }

    @Override
    public CommandSpec spec() {
        return spec;
    }

    private static int setKeyFlags(Args args) {
        for (int argIndex = 3; argIndex < args.count(); argIndex++) {
            if (args.is(argIndex, "get")) {
                return KeyFlag.RW | KeyFlag.ACCESS | KeyFlag.UPDATE;
            }
        }
        return KeyFlag.OW | KeyFlag.UPDATE;
    }
}
