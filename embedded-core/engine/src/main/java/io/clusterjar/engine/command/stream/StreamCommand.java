package io.clusterjar.engine.command.stream;

import static io.clusterjar.engine.command.CommandFlag.BLOCKING;
import static io.clusterjar.engine.command.CommandFlag.DENYOOM;
import static io.clusterjar.engine.command.CommandFlag.FAST;
import static io.clusterjar.engine.command.CommandFlag.LOADING;
import static io.clusterjar.engine.command.CommandFlag.MOVABLEKEYS;
import static io.clusterjar.engine.command.CommandFlag.READONLY;
import static io.clusterjar.engine.command.CommandFlag.STALE;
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

/** Metadata of the stream commands. */
enum StreamCommand implements CommandDefinition {
    XACK("xack", -4, FAST | WRITE, KeySpec.key(1, RW | UPDATE)),
    XADD("xadd", -5, DENYOOM | FAST | WRITE, KeySpec.key(1, RW | UPDATE)),
    XAUTOCLAIM("xautoclaim", -6, FAST | WRITE, KeySpec.key(1, RW | DELETE)),
    XCLAIM("xclaim", -6, FAST | WRITE, KeySpec.key(1, RW | UPDATE)),
    XDEL("xdel", -3, FAST | WRITE, KeySpec.key(1, RW | DELETE)),
    XGROUP("xgroup", -2),
    XGROUP_CREATE("xgroup|create", -5, DENYOOM | WRITE, KeySpec.key(2, RW | INSERT)),
    XGROUP_CREATECONSUMER("xgroup|createconsumer", 5, DENYOOM | WRITE, KeySpec.key(2, RW | INSERT)),
    XGROUP_DELCONSUMER("xgroup|delconsumer", 5, WRITE, KeySpec.key(2, RW | DELETE)),
    XGROUP_DESTROY("xgroup|destroy", 4, WRITE, KeySpec.key(2, RW | DELETE)),
    XGROUP_HELP("xgroup|help", 2, LOADING | STALE),
    XGROUP_SETID("xgroup|setid", -5, WRITE, KeySpec.key(2, RW | UPDATE)),
    XINFO("xinfo", -2),
    XINFO_CONSUMERS("xinfo|consumers", 4, READONLY, KeySpec.key(2, RO | ACCESS)),
    XINFO_GROUPS("xinfo|groups", 3, READONLY, KeySpec.key(2, RO | ACCESS)),
    XINFO_HELP("xinfo|help", 2, LOADING | STALE),
    XINFO_STREAM("xinfo|stream", -3, READONLY, KeySpec.key(2, RO | ACCESS)),
    XLEN("xlen", 2, FAST | READONLY, KeySpec.key(1, RO)),
    XPENDING("xpending", -3, READONLY, KeySpec.key(1, RO | ACCESS)),
    XRANGE("xrange", -4, READONLY, KeySpec.key(1, RO | ACCESS)),
    XREAD("xread", -4, BLOCKING | MOVABLEKEYS | READONLY, streams(1, RO | ACCESS)),
    XREADGROUP("xreadgroup", -7, BLOCKING | MOVABLEKEYS | WRITE, streams(4, RO | ACCESS)),
    XREVRANGE("xrevrange", -4, READONLY, KeySpec.key(1, RO | ACCESS)),
    XSETID("xsetid", -3, DENYOOM | FAST | WRITE, KeySpec.key(1, RW | UPDATE)),
    XTRIM("xtrim", -4, WRITE, KeySpec.key(1, RW | DELETE));

    private final CommandSpec spec;

    StreamCommand(String name, int arity, int flags, KeySpec... keys) {
        spec = CommandSpec.of(name, arity, flags, AclCategory.STREAM, keys);
    }

    /** Creates a container command. */
    StreamCommand(String name, int arity) {
        spec = CommandSpec.of(name, arity, 0, 0);
    }

    /** Returns the specification of the first half of the arguments after STREAMS. */
    private static KeySpec streams(int from, int flags) {
        return new KeySpec.Keyword("STREAMS", from, -1, 1, 2, flags);
    }

    @Override
    public CommandSpec spec() {
        return spec;
    }
}
