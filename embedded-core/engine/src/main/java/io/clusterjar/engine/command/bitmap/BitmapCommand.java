package io.clusterjar.engine.command.bitmap;

import io.clusterjar.engine.command.CommandDefinition;

/** Handler IDs of the bitmap commands. */
enum BitmapCommand implements CommandDefinition {
    BITCOUNT,
    BITFIELD,
    BITFIELD_RO,
    BITOP,
    BITPOS,
    GETBIT,
    SETBIT
}
