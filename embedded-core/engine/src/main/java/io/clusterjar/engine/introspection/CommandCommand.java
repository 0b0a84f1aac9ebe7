package io.clusterjar.engine.introspection;

import static io.clusterjar.engine.command.CommandFlag.LOADING;
import static io.clusterjar.engine.command.CommandFlag.SENTINEL;
import static io.clusterjar.engine.command.CommandFlag.STALE;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.KeySpec;

/** Metadata of {@code COMMAND} and its subcommands. */
enum CommandCommand implements CommandDefinition {
    COMMAND("command", -1, LOADING | STALE | SENTINEL, AclCategory.CONNECTION),
    COMMAND_COUNT("command|count", 2, LOADING | STALE | SENTINEL, AclCategory.CONNECTION),
    COMMAND_DOCS("command|docs", -2, LOADING | STALE | SENTINEL, AclCategory.CONNECTION),
    COMMAND_GETKEYS("command|getkeys", -3, LOADING | STALE | SENTINEL, AclCategory.CONNECTION),
    COMMAND_GETKEYSANDFLAGS("command|getkeysandflags", -3, LOADING | STALE | SENTINEL, AclCategory.CONNECTION),
    COMMAND_HELP("command|help", 2, LOADING | STALE | SENTINEL, AclCategory.CONNECTION),
    COMMAND_INFO("command|info", -2, LOADING | STALE | SENTINEL, AclCategory.CONNECTION),
    COMMAND_LIST("command|list", -2, LOADING | STALE | SENTINEL, AclCategory.CONNECTION);

    private final CommandSpec spec;

    CommandCommand(String name, int arity, int flags, int categories, KeySpec... keys) {
        spec = CommandSpec.of(name, arity, flags, categories, keys);
    }

    @Override
    public CommandSpec spec() {
        return spec;
    }
}
