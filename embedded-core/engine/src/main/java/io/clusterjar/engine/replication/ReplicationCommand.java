package io.clusterjar.engine.replication;

import io.clusterjar.engine.command.CommandDefinition;

/** Handler IDs of the replication commands. */
enum ReplicationCommand implements CommandDefinition {
    PSYNC,
    SYNC,
    REPLCONF,
    REPLICAOF,
    SLAVEOF,
    FAILOVER,
    ROLE,
    WAIT,
    WAITAOF
}
