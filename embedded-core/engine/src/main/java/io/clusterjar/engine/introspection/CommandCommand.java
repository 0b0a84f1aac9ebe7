package io.clusterjar.engine.introspection;

import io.clusterjar.engine.command.CommandDefinition;

/** Handler IDs of {@code COMMAND} and its subcommands. */
enum CommandCommand implements CommandDefinition {
    COMMAND,
    COMMAND_COUNT,
    COMMAND_DOCS,
    COMMAND_GETKEYS,
    COMMAND_GETKEYSANDFLAGS,
    COMMAND_HELP,
    COMMAND_INFO,
    COMMAND_LIST
}
