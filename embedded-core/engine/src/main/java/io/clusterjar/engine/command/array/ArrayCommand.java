package io.clusterjar.engine.command.array;

import io.clusterjar.engine.command.CommandDefinition;

/** Handler IDs of the array commands. */
enum ArrayCommand implements CommandDefinition {
    ARCOUNT,
    ARDEL,
    ARDELRANGE,
    ARGET,
    ARGETRANGE,
    ARGREP,
    ARINFO,
    ARINSERT,
    ARLASTITEMS,
    ARLEN,
    ARMGET,
    ARMSET,
    ARNEXT,
    AROP,
    ARRING,
    ARSCAN,
    ARSEEK,
    ARSET
}
