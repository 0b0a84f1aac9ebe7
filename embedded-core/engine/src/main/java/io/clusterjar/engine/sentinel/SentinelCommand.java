package io.clusterjar.engine.sentinel;

import static io.clusterjar.engine.command.CommandFlag.ADMIN;
import static io.clusterjar.engine.command.CommandFlag.ALLOW_BUSY;
import static io.clusterjar.engine.command.CommandFlag.FAST;
import static io.clusterjar.engine.command.CommandFlag.LOADING;
import static io.clusterjar.engine.command.CommandFlag.MAY_REPLICATE;
import static io.clusterjar.engine.command.CommandFlag.NOSCRIPT;
import static io.clusterjar.engine.command.CommandFlag.NO_MULTI;
import static io.clusterjar.engine.command.CommandFlag.PUBSUB;
import static io.clusterjar.engine.command.CommandFlag.STALE;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandSpec;

/** Definitions of {@code SENTINEL} and of the commands that a sentinel implements differently from a data node. */
enum SentinelCommand implements CommandDefinition {
    INFO("info", -1, LOADING | STALE, AclCategory.DANGEROUS),
    ROLE("role", 1, FAST | LOADING | NOSCRIPT | STALE, AclCategory.ADMIN | AclCategory.DANGEROUS),
    PUBLISH("publish", 3, PUBSUB | LOADING | STALE | FAST | MAY_REPLICATE, 0),
    SHUTDOWN("shutdown", -1, ADMIN | NOSCRIPT | LOADING | STALE | NO_MULTI | ALLOW_BUSY, 0),
    SENTINEL("sentinel", -2, ADMIN, 0),
    CKQUORUM("sentinel|ckquorum", 3, ADMIN, 0),
    CONFIG("sentinel|config", -4, ADMIN, 0),
    DEBUG("sentinel|debug", -2, ADMIN, 0),
    FAILOVER("sentinel|failover", 3, ADMIN, 0),
    FLUSHCONFIG("sentinel|flushconfig", 2, ADMIN, 0),
    GET_MASTER_ADDR_BY_NAME("sentinel|get-master-addr-by-name", 3, ADMIN, 0),
    HELP("sentinel|help", 2, LOADING | STALE, 0),
    INFO_CACHE("sentinel|info-cache", -3, ADMIN, 0),
    IS_MASTER_DOWN_BY_ADDR("sentinel|is-master-down-by-addr", 6, ADMIN, 0),
    MASTER("sentinel|master", 3, ADMIN, 0),
    MASTERS("sentinel|masters", 2, ADMIN, 0),
    MONITOR("sentinel|monitor", 6, ADMIN, 0),
    MYID("sentinel|myid", 2, ADMIN, 0),
    PENDING_SCRIPTS("sentinel|pending-scripts", 2, ADMIN, 0),
    REMOVE("sentinel|remove", 3, ADMIN, 0),
    REPLICAS("sentinel|replicas", 3, ADMIN, 0),
    RESET("sentinel|reset", 3, ADMIN, 0),
    SENTINELS("sentinel|sentinels", 3, ADMIN, 0),
    SET("sentinel|set", -5, ADMIN, 0),
    SIMULATE_FAILURE("sentinel|simulate-failure", -3, ADMIN, 0),
    SLAVES("sentinel|slaves", 3, ADMIN, 0);

    private final CommandSpec spec;

    SentinelCommand(String name, int arity, int flags, int categories) {
        spec = CommandSpec.of(name, arity, flags | CommandFlag.SENTINEL, categories);
    }

    @Override
    public CommandSpec spec() {
        return spec;
    }
}
