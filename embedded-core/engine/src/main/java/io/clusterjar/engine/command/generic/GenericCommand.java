package io.clusterjar.engine.command.generic;

import static io.clusterjar.engine.command.CommandFlag.ALWAYS_TOUCHES;
import static io.clusterjar.engine.command.CommandFlag.DENYOOM;
import static io.clusterjar.engine.command.CommandFlag.FAST;
import static io.clusterjar.engine.command.CommandFlag.LOADING;
import static io.clusterjar.engine.command.CommandFlag.MOVABLEKEYS;
import static io.clusterjar.engine.command.CommandFlag.READONLY;
import static io.clusterjar.engine.command.CommandFlag.STALE;
import static io.clusterjar.engine.command.CommandFlag.TOUCHES_ARBITRARY_KEYS;
import static io.clusterjar.engine.command.CommandFlag.WRITE;
import static io.clusterjar.engine.command.KeySpec.key;
import static io.clusterjar.engine.command.KeySpec.keys;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.KeyFinder;
import io.clusterjar.engine.command.KeyFlag;
import io.clusterjar.engine.command.KeySpec;
import io.clusterjar.engine.protocol.Args;

/** Metadata of the generic commands. */
enum GenericCommand implements CommandDefinition {
    DEL("del", -2, WRITE, AclCategory.KEYSPACE, keys(1, -1, KeyFlag.RM | KeyFlag.DELETE)),
    UNLINK("unlink", -2, WRITE | FAST, AclCategory.KEYSPACE, keys(1, -1, KeyFlag.RM | KeyFlag.DELETE)),
    EXISTS("exists", -2, READONLY | FAST, AclCategory.KEYSPACE, keys(1, -1, KeyFlag.RO)),
    TOUCH("touch", -2, READONLY | FAST | ALWAYS_TOUCHES, AclCategory.KEYSPACE, keys(1, -1, KeyFlag.RO)),
    EXPIRE("expire", -3, WRITE | FAST, AclCategory.KEYSPACE, key(1, KeyFlag.RW | KeyFlag.UPDATE)),
    EXPIREAT("expireat", -3, WRITE | FAST, AclCategory.KEYSPACE, key(1, KeyFlag.RW | KeyFlag.UPDATE)),
    PEXPIRE("pexpire", -3, WRITE | FAST, AclCategory.KEYSPACE, key(1, KeyFlag.RW | KeyFlag.UPDATE)),
    PEXPIREAT("pexpireat", -3, WRITE | FAST, AclCategory.KEYSPACE, key(1, KeyFlag.RW | KeyFlag.UPDATE)),
    TTL("ttl", 2, READONLY | FAST, AclCategory.KEYSPACE, key(1, KeyFlag.RO | KeyFlag.ACCESS)),
    PTTL("pttl", 2, READONLY | FAST, AclCategory.KEYSPACE, key(1, KeyFlag.RO | KeyFlag.ACCESS)),
    EXPIRETIME("expiretime", 2, READONLY | FAST, AclCategory.KEYSPACE, key(1, KeyFlag.RO | KeyFlag.ACCESS)),
    PEXPIRETIME("pexpiretime", 2, READONLY | FAST, AclCategory.KEYSPACE, key(1, KeyFlag.RO | KeyFlag.ACCESS)),
    PERSIST("persist", 2, WRITE | FAST, AclCategory.KEYSPACE, key(1, KeyFlag.RW | KeyFlag.UPDATE)),
    TYPE("type", 2, READONLY | FAST, AclCategory.KEYSPACE, key(1, KeyFlag.RO)),
    RENAME(
            "rename",
            3,
            WRITE,
            AclCategory.KEYSPACE,
            key(1, KeyFlag.RW | KeyFlag.ACCESS | KeyFlag.DELETE),
            key(2, KeyFlag.OW | KeyFlag.UPDATE)),
    RENAMENX(
            "renamenx",
            3,
            WRITE | FAST,
            AclCategory.KEYSPACE,
            key(1, KeyFlag.RW | KeyFlag.ACCESS | KeyFlag.DELETE),
            key(2, KeyFlag.OW | KeyFlag.INSERT)),
    COPY(
            "copy",
            -3,
            WRITE | DENYOOM,
            AclCategory.KEYSPACE,
            key(1, KeyFlag.RO | KeyFlag.ACCESS),
            key(2, KeyFlag.OW | KeyFlag.UPDATE)),
    MOVE("move", 3, WRITE | FAST, AclCategory.KEYSPACE, key(1, KeyFlag.RW | KeyFlag.ACCESS | KeyFlag.UPDATE)),
    KEYS("keys", 2, READONLY, AclCategory.DANGEROUS | AclCategory.KEYSPACE),
    SCAN("scan", -2, READONLY | TOUCHES_ARBITRARY_KEYS, AclCategory.KEYSPACE),
    RANDOMKEY("randomkey", 1, READONLY | TOUCHES_ARBITRARY_KEYS, AclCategory.KEYSPACE),
    OBJECT("object", -2, 0, 0),
    OBJECT_ENCODING("object|encoding", 3, READONLY, AclCategory.KEYSPACE, key(2, KeyFlag.RO)),
    OBJECT_FREQ("object|freq", 3, READONLY, AclCategory.KEYSPACE, key(2, KeyFlag.RO)),
    OBJECT_HELP("object|help", 2, LOADING | STALE, AclCategory.KEYSPACE),
    OBJECT_IDLETIME("object|idletime", 3, READONLY, AclCategory.KEYSPACE, key(2, KeyFlag.RO)),
    OBJECT_REFCOUNT("object|refcount", 3, READONLY, AclCategory.KEYSPACE, key(2, KeyFlag.RO)),
    DBSIZE("dbsize", 1, READONLY | FAST, AclCategory.KEYSPACE),
    FLUSHDB("flushdb", -1, WRITE, AclCategory.DANGEROUS | AclCategory.KEYSPACE),
    FLUSHALL("flushall", -1, WRITE, AclCategory.DANGEROUS | AclCategory.KEYSPACE),
    /** No specification can describe the keys of the BY and GET patterns, and STORE can appear anywhere. */
    SORT(
            "sort",
            -2,
            WRITE | DENYOOM | MOVABLEKEYS,
            AclCategory.SET | AclCategory.SORTEDSET | AclCategory.LIST | AclCategory.DANGEROUS,
            key(1, KeyFlag.RO | KeyFlag.ACCESS),
            new KeySpec.Unknown(KeyFlag.RO | KeyFlag.ACCESS),
            new KeySpec.Custom(new KeySpec.Unknown(KeyFlag.OW | KeyFlag.UPDATE), GenericCommand::findStore)),
    SORT_RO(
            "sort_ro",
            -2,
            READONLY | MOVABLEKEYS,
            AclCategory.SET | AclCategory.SORTEDSET | AclCategory.LIST | AclCategory.DANGEROUS,
            key(1, KeyFlag.RO | KeyFlag.ACCESS),
            new KeySpec.Unknown(KeyFlag.RO | KeyFlag.ACCESS)),
    SWAPDB("swapdb", 3, WRITE | FAST, AclCategory.DANGEROUS | AclCategory.KEYSPACE);

    private final CommandSpec spec;

    GenericCommand(String name, int arity, int flags, int categories, KeySpec... keys) {
        spec = CommandSpec.of(name, arity, flags, categories, keys);
    }

    @Override
    public CommandSpec spec() {
        return spec;
    }

    /** Finds the destination key of {@code SORT}. The last STORE option applies. */
    private static void findStore(KeyFinder finder, Args args, KeySpec reported, boolean effectiveOnly) {
        int store = 0;
        for (int argIndex = 2; argIndex < args.count(); argIndex++) {
            if (args.is(argIndex, "limit")) {
                argIndex += 2;
            } else if (args.is(argIndex, "get") || args.is(argIndex, "by")) {
                argIndex++;
            } else if (args.is(argIndex, "store") && argIndex + 1 < args.count()) {
                store = ++argIndex;
            }
        }
        if (store > 0) {
            finder.add(store, reported.flags());
        }
    }
}
