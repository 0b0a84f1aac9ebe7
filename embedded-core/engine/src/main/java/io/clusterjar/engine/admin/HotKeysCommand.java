package io.clusterjar.engine.admin;

import io.clusterjar.engine.command.CommandDefinition;

/** Handler IDs of the {@code HOTKEYS} subcommands. */
enum HotKeysCommand implements CommandDefinition {
    HOTKEYS,
    HOTKEYS_GET,
    HOTKEYS_HELP,
    HOTKEYS_RESET,
    HOTKEYS_START,
    HOTKEYS_STOP
}
