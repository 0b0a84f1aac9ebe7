package io.clusterjar.engine.persistence.snapshot;

import static io.clusterjar.engine.command.CommandFlag.ADMIN;
import static io.clusterjar.engine.command.CommandFlag.FAST;
import static io.clusterjar.engine.command.CommandFlag.LOADING;
import static io.clusterjar.engine.command.CommandFlag.NOSCRIPT;
import static io.clusterjar.engine.command.CommandFlag.NO_ASYNC_LOADING;
import static io.clusterjar.engine.command.CommandFlag.NO_MULTI;
import static io.clusterjar.engine.command.CommandFlag.STALE;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandSpec;

/** The definitions of the RDB save commands. */
enum SaveCommand implements CommandDefinition {
    BGSAVE("bgsave", -1, ADMIN | NO_ASYNC_LOADING | NOSCRIPT, 0),
    LASTSAVE("lastsave", 1, FAST | LOADING | STALE, AclCategory.ADMIN | AclCategory.DANGEROUS),
    SAVE("save", 1, ADMIN | NO_ASYNC_LOADING | NO_MULTI | NOSCRIPT, 0);

    private final CommandSpec spec;

    SaveCommand(String name, int arity, int flags, int categories) {
        spec = CommandSpec.of(name, arity, flags, categories);
    }

    @Override
    public CommandSpec spec() {
        return spec;
    }
}
