package io.clusterjar.engine.command.hyperloglog;

import io.clusterjar.engine.command.CommandDefinition;

/** Handler IDs of the HyperLogLog commands. */
enum HyperLogLogCommand implements CommandDefinition {
    PFADD,
    PFCOUNT,
    PFDEBUG,
    PFMERGE,
    PFSELFTEST
}
