package io.clusterjar.engine.command.set;

import io.clusterjar.engine.command.CommandDefinition;

/** Handler IDs of the set commands. */
enum SetCommand implements CommandDefinition {
    SADD,
    SCARD,
    SDIFF,
    SDIFFSTORE,
    SINTER,
    SINTERCARD,
    SINTERSTORE,
    SISMEMBER,
    SMEMBERS,
    SMISMEMBER,
    SMOVE,
    SPOP,
    SRANDMEMBER,
    SREM,
    SSCAN,
    SUNION,
    SUNIONSTORE
}
