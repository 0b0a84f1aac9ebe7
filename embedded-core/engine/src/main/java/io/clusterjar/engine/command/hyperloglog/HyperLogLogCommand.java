package io.clusterjar.engine.command.hyperloglog;

import static io.clusterjar.engine.command.CommandFlag.ADMIN;
import static io.clusterjar.engine.command.CommandFlag.DENYOOM;
import static io.clusterjar.engine.command.CommandFlag.FAST;
import static io.clusterjar.engine.command.CommandFlag.MAY_REPLICATE;
import static io.clusterjar.engine.command.CommandFlag.READONLY;
import static io.clusterjar.engine.command.CommandFlag.WRITE;
import static io.clusterjar.engine.command.KeyFlag.ACCESS;
import static io.clusterjar.engine.command.KeyFlag.INSERT;
import static io.clusterjar.engine.command.KeyFlag.RO;
import static io.clusterjar.engine.command.KeyFlag.RW;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.KeySpec;

/** Metadata of the HyperLogLog commands. */
enum HyperLogLogCommand implements CommandDefinition {
    PFADD("pfadd", -2, DENYOOM | FAST | WRITE, KeySpec.key(1, RW | INSERT)),
    /** Updates the cached cardinality, so it can modify the key. */
    PFCOUNT("pfcount", -2, READONLY | MAY_REPLICATE, KeySpec.keys(1, -1, RW | ACCESS)),
    PFDEBUG("pfdebug", 3, ADMIN | DENYOOM | WRITE, KeySpec.key(2, RW | ACCESS)),
    PFMERGE("pfmerge", -2, DENYOOM | WRITE, KeySpec.key(1, RW | ACCESS | INSERT), KeySpec.keys(2, -1, RO | ACCESS)),
    PFSELFTEST("pfselftest", 1, ADMIN);

    private final CommandSpec spec;

    HyperLogLogCommand(String name, int arity, int flags, KeySpec... keys) {
        spec = CommandSpec.of(name, arity, flags, AclCategory.HYPERLOGLOG, keys);
    }

    @Override
    public CommandSpec spec() {
        return spec;
    }
}
