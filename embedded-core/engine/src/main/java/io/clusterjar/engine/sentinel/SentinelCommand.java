package io.clusterjar.engine.sentinel;

import io.clusterjar.engine.command.CommandDefinition;

/** Handler IDs of {@code SENTINEL} and of the commands that a sentinel implements differently from a data node. */
enum SentinelCommand implements CommandDefinition {
    INFO,
    ROLE,
    PUBLISH,
    SHUTDOWN,
    SENTINEL,
    SENTINEL_CKQUORUM,
    SENTINEL_CONFIG,
    SENTINEL_DEBUG,
    SENTINEL_FAILOVER,
    SENTINEL_FLUSHCONFIG,
    SENTINEL_GET_MASTER_ADDR_BY_NAME,
    SENTINEL_HELP,
    SENTINEL_INFO_CACHE,
    SENTINEL_IS_MASTER_DOWN_BY_ADDR,
    SENTINEL_MASTER,
    SENTINEL_MASTERS,
    SENTINEL_MONITOR,
    SENTINEL_MYID,
    SENTINEL_PENDING_SCRIPTS,
    SENTINEL_REMOVE,
    SENTINEL_REPLICAS,
    SENTINEL_RESET,
    SENTINEL_SENTINELS,
    SENTINEL_SET,
    SENTINEL_SIMULATE_FAILURE,
    SENTINEL_SLAVES
}
