package io.clusterjar.engine.command.dump;

import io.clusterjar.engine.command.CommandDefinition;

/** Handler IDs of the serialisation commands. */
enum DumpCommand implements CommandDefinition {
    DUMP,
    RESTORE,
    RESTORE_ASKING
}
