package io.clusterjar.engine.persistence.snapshot;

import io.clusterjar.engine.command.CommandDefinition;

/** Handler IDs of the RDB save commands. */
enum SaveCommand implements CommandDefinition {
    BGSAVE,
    LASTSAVE,
    SAVE
}
