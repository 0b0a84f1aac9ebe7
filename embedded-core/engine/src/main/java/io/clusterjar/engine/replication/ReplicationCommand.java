package io.clusterjar.engine.replication;

import static io.clusterjar.engine.command.AclCategory.CONNECTION;
import static io.clusterjar.engine.command.AclCategory.DANGEROUS;
import static io.clusterjar.engine.command.CommandFlag.ADMIN;
import static io.clusterjar.engine.command.CommandFlag.ALLOW_BUSY;
import static io.clusterjar.engine.command.CommandFlag.FAST;
import static io.clusterjar.engine.command.CommandFlag.LOADING;
import static io.clusterjar.engine.command.CommandFlag.NOSCRIPT;
import static io.clusterjar.engine.command.CommandFlag.NO_ASYNC_LOADING;
import static io.clusterjar.engine.command.CommandFlag.NO_MULTI;
import static io.clusterjar.engine.command.CommandFlag.SENTINEL;
import static io.clusterjar.engine.command.CommandFlag.STALE;
import static io.clusterjar.engine.command.CommandFlag.STREAMS;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandSpec;

/** Definitions of the replication commands. */
enum ReplicationCommand implements CommandDefinition {
    PSYNC("psync", -3, ADMIN | NO_ASYNC_LOADING | NO_MULTI | NOSCRIPT | STREAMS, 0),
    SYNC("sync", 1, ADMIN | NO_ASYNC_LOADING | NO_MULTI | NOSCRIPT | STREAMS, 0),
    REPLCONF("replconf", -1, ADMIN | ALLOW_BUSY | LOADING | NOSCRIPT | STALE | STREAMS, 0),
    REPLICAOF("replicaof", 3, ADMIN | NO_ASYNC_LOADING | NOSCRIPT | STALE, 0),
    SLAVEOF("slaveof", 3, ADMIN | NO_ASYNC_LOADING | NOSCRIPT | STALE, 0),
    FAILOVER("failover", -1, ADMIN | NOSCRIPT | STALE, 0),
    ROLE("role", 1, FAST | LOADING | NOSCRIPT | STALE | SENTINEL, AclCategory.ADMIN | DANGEROUS),
    WAIT("wait", 3, 0, CONNECTION),
    WAITAOF("waitaof", 4, NOSCRIPT, CONNECTION);

    private final CommandSpec spec;

    ReplicationCommand(String name, int arity, int flags, int categories) {
        spec = CommandSpec.of(name, arity, flags, categories);
    }

    @Override
    public CommandSpec spec() {
        return spec;
    }
}
