package io.clusterjar.engine.command.dump;

import static io.clusterjar.engine.command.CommandFlag.ASKING;
import static io.clusterjar.engine.command.CommandFlag.DENYOOM;
import static io.clusterjar.engine.command.CommandFlag.READONLY;
import static io.clusterjar.engine.command.CommandFlag.WRITE;
import static io.clusterjar.engine.command.KeySpec.key;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.KeyFlag;
import io.clusterjar.engine.command.KeySpec;

/** Metadata of the serialisation commands. */
enum DumpCommand implements CommandDefinition {
    DUMP("dump", 2, READONLY, AclCategory.KEYSPACE, key(1, KeyFlag.RO | KeyFlag.ACCESS)),
    RESTORE(
            "restore",
            -4,
            WRITE | DENYOOM,
            AclCategory.KEYSPACE | AclCategory.DANGEROUS,
            key(1, KeyFlag.OW | KeyFlag.UPDATE)),
    /** Sent by {@code MIGRATE} to the node that imports the slot. */
    RESTORE_ASKING(
            "restore-asking",
            -4,
            WRITE | DENYOOM | ASKING,
            AclCategory.KEYSPACE | AclCategory.DANGEROUS,
            key(1, KeyFlag.OW | KeyFlag.UPDATE));

    private final CommandSpec spec;

    DumpCommand(String name, int arity, int flags, int categories, KeySpec... keys) {
        spec = CommandSpec.of(name, arity, flags, categories, keys);
    }

    @Override
    public CommandSpec spec() {
        return spec;
    }
}
