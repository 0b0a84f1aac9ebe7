package io.clusterjar.engine.admin;

import io.clusterjar.engine.command.CommandDefinition;

/** Handler IDs of the {@code COMMANDLOG} subcommands. */
enum CommandLogCommand implements CommandDefinition {
    COMMANDLOG,
    COMMANDLOG_GET,
    COMMANDLOG_HELP,
    COMMANDLOG_LEN,
    COMMANDLOG_RESET
}
