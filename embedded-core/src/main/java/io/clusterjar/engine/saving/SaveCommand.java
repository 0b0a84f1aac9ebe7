package io.clusterjar.engine.saving;

import static io.clusterjar.command.CommandFlag.ADMIN;
import static io.clusterjar.command.CommandFlag.FAST;
import static io.clusterjar.command.CommandFlag.LOADING;
import static io.clusterjar.command.CommandFlag.NOSCRIPT;
import static io.clusterjar.command.CommandFlag.NO_ASYNC_LOADING;
import static io.clusterjar.command.CommandFlag.NO_MULTI;
import static io.clusterjar.command.CommandFlag.STALE;

import io.clusterjar.command.AclCategory;
import io.clusterjar.command.CommandDefinition;
import io.clusterjar.command.CommandSpec;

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
