package io.clusterjar.internal.settings;

import io.clusterjar.engine.config.ConfigKey;
import org.jspecify.annotations.Nullable;

/** The parameters of a configuration file that describe its host rather than the behaviour of Redis. */
final class DeploymentDirectives {
    private DeploymentDirectives() {}

    /** Returns the reason why an edge machine does not apply a file's value of this parameter, or null. */
    static @Nullable String reasonInProduction(ConfigKey key) {
        return switch (key) {
            case PORT,
                    TLS_PORT,
                    BIND,
                    REPLICAOF,
                    TLS_REPLICATION,
                    TLS_CLUSTER,
                    CLUSTER_PREFERRED_ENDPOINT_TYPE,
                    REPL_DISKLESS_SYNC_DELAY -> null;
            case BIND_SOURCE_ADDR,
                    SOCKET_MARK_ID,
                    UNIXSOCKET,
                    UNIXSOCKETPERM,
                    UNIXSOCKETGROUP,
                    RDMA_BIND,
                    RDMA_PORT,
                    MPTCP,
                    REPL_MPTCP -> "not implemented by embedded nodes";
            default -> key.configName().contains("-announce-") ? null : reason(key);
        };
    }

    /** Returns the reason why a file's value of this parameter is never applied, or null if it is applied. */
    static @Nullable String reason(ConfigKey key) {
        if (key.configName().contains("-announce-")) {
            return "each node announces its own address";
        }
        return switch (key) {
            case PORT, TLS_PORT, CLUSTER_PORT -> "the deployment assigns the ports";
            case BIND,
                    BIND_SOURCE_ADDR,
                    CLUSTER_PREFERRED_ENDPOINT_TYPE,
                    SOCKET_MARK_ID,
                    UNIXSOCKET,
                    UNIXSOCKETPERM,
                    UNIXSOCKETGROUP,
                    RDMA_BIND,
                    RDMA_PORT,
                    MPTCP,
                    REPL_MPTCP -> "nodes use TCP on the loopback address";
            case DAEMONIZE, SUPERVISED, PIDFILE, OOM_SCORE_ADJ -> "the deployment manages the nodes";
            case LOGFILE, SYSLOG_ENABLED -> "the deployment manages the log";
            case DIR, DBFILENAME, APPENDFILENAME, APPENDDIRNAME, CLUSTER_CONFIG_FILE ->
                "the deployment determines where nodes store their files";
            case REPLICAOF, CLUSTER_ENABLED -> "the deployment determines the topology";
            case REPL_DISKLESS_SYNC_DELAY ->
                "it would delay every start and reset; set it with config(..) or --config if needed";
            case TLS_CLUSTER, TLS_REPLICATION -> "links between nodes follow the client port";
            case ACTIVEDEFRAG,
                    HASH_SEED,
                    LOCALE_COLLATE,
                    LUA_ENABLE_DEPRECATED_API,
                    KEY_MEMORY_HISTOGRAMS,
                    TLS_DH_PARAMS_FILE,
                    TLS_AUTO_RELOAD_INTERVAL,
                    CLUSTER_CONFIG_SAVE_BEHAVIOR,
                    CLUSTER_COMPATIBILITY_SAMPLE_RATIO -> "not implemented by embedded nodes";
            default -> null;
        };
    }
}
