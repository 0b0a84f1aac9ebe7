package io.clusterjar.engine.config;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parameters that a node does not implement, with reasons. Those that request a missing feature are rejected unless
 * they have the default value. Those that only concern how {@code redis-server} is built or hosted are ignored. All
 * other parameters take effect.
 */
final class UnsupportedParameters {
    private static final String PROCESS = "the application manages the process of an embedded node";
    private static final String LOG = "embedded nodes log to java.lang.System.Logger";
    private static final String SPEED = "performance tuning for redis-server";
    private static final String DEFRAG = "applies to activedefrag, which is not supported";

    private static final Map<ConfigKey, String> REJECTED = new EnumMap<>(ConfigKey.class);

    private static final Map<ConfigKey, String> IGNORED = new EnumMap<>(ConfigKey.class);

    static {
        reject(
                "embedded nodes listen on TCP ports only; clusterjar-server supports Unix sockets",
                ConfigKey.UNIXSOCKET);
        reject("only clusterjar-server binds its outgoing connections", ConfigKey.BIND_SOURCE_ADDR);
        reject("socket marks are not supported", ConfigKey.SOCKET_MARK_ID);
        reject(PROCESS, ConfigKey.DAEMONIZE, ConfigKey.PIDFILE);
        reject("use directory(..) or --directory", ConfigKey.DIR);
        reject("use replicas(..), --replicas or the REPLICAOF command", ConfigKey.REPLICAOF);
        reject(LOG, ConfigKey.LOGFILE, ConfigKey.SYSLOG_ENABLED);
        reject("Invalid locale name", ConfigKey.LOCALE_COLLATE);
        reject(
                "Active defragmentation cannot be enabled: it requires a Redis server compiled with a modified "
                        + "Jemalloc like the one shipped by default with the Redis source distribution",
                ConfigKey.ACTIVEDEFRAG);

        ignore("arrays are not stored in slices, so none becomes sparse again", ConfigKey.ARRAY_SPARSE_KMIN);
        ignore("the JVM uses its own Diffie-Hellman groups", ConfigKey.TLS_DH_PARAMS_FILE);
        ignore(
                DEFRAG,
                ConfigKey.ACTIVE_DEFRAG_IGNORE_BYTES,
                ConfigKey.ACTIVE_DEFRAG_THRESHOLD_LOWER,
                ConfigKey.ACTIVE_DEFRAG_THRESHOLD_UPPER,
                ConfigKey.ACTIVE_DEFRAG_CYCLE_MIN,
                ConfigKey.ACTIVE_DEFRAG_CYCLE_MAX,
                ConfigKey.ACTIVE_DEFRAG_MAX_SCAN_FIELDS);
        ignore(
                SPEED,
                ConfigKey.IO_THREADS,
                ConfigKey.IO_THREADS_DO_READS,
                ConfigKey.TCP_BACKLOG,
                ConfigKey.REPL_DISABLE_TCP_NODELAY,
                ConfigKey.REPLICA_LAZY_FLUSH,
                ConfigKey.ACTIVEREHASHING,
                ConfigKey.JEMALLOC_BG_THREAD,
                ConfigKey.DYNAMIC_HZ,
                ConfigKey.ACTIVE_EXPIRE_EFFORT,
                ConfigKey.LIST_COMPRESS_DEPTH,
                ConfigKey.SERVER_CPULIST,
                ConfigKey.BIO_CPULIST,
                ConfigKey.AOF_REWRITE_CPULIST,
                ConfigKey.BGSAVE_CPULIST,
                ConfigKey.DISABLE_THP);
        ignore(
                PROCESS,
                ConfigKey.SUPERVISED,
                ConfigKey.SET_PROC_TITLE,
                ConfigKey.PROC_TITLE_TEMPLATE,
                ConfigKey.ALWAYS_SHOW_LOGO,
                ConfigKey.OOM_SCORE_ADJ,
                ConfigKey.OOM_SCORE_ADJ_VALUES,
                ConfigKey.SHUTDOWN_ON_SIGINT,
                ConfigKey.USE_EXIT_ON_PANIC,
                ConfigKey.WATCHDOG_PERIOD);
        ignore("applies to unixsocket, which embedded nodes do not support", ConfigKey.UNIXSOCKETPERM);
        ignore(
                LOG,
                ConfigKey.LOGLEVEL,
                ConfigKey.SYSLOG_IDENT,
                ConfigKey.SYSLOG_FACILITY,
                ConfigKey.CRASH_LOG_ENABLED,
                ConfigKey.CRASH_MEMCHECK_ENABLED,
                ConfigKey.IGNORE_WARNINGS);
        ignore("a node that is loading always replies to clients", ConfigKey.LOADING_PROCESS_EVENTS_INTERVAL_BYTES);
        ignore("every payload is always validated", ConfigKey.SANITIZE_DUMP_PAYLOAD);
        classifyAddedParameters();
    }

    private static void classifyAddedParameters() {
        reject("RDMA is not supported", ConfigKey.RDMA_BIND, ConfigKey.RDMA_PORT);
        reject("Multipath TCP is not supported", ConfigKey.MPTCP, ConfigKey.REPL_MPTCP);
        reject("the group of a Unix socket cannot be changed", ConfigKey.UNIXSOCKETGROUP);
        reject("client certificates do not select an ACL user; use AUTH", ConfigKey.TLS_AUTH_CLIENTS_USER);
        reject("certificates are reloaded only by CONFIG SET", ConfigKey.TLS_AUTO_RELOAD_INTERVAL);
        reject("a failure to save nodes.conf is handled as in Redis 7.2", ConfigKey.CLUSTER_CONFIG_SAVE_BEHAVIOR);
        reject("memory is not tracked per key", ConfigKey.KEY_MEMORY_HISTOGRAMS);
        reject("commands are not sampled for cluster compatibility", ConfigKey.CLUSTER_COMPATIBILITY_SAMPLE_RATIO);
        reject(
                "the Lua functions getfenv, setfenv and newproxy are not available",
                ConfigKey.LUA_ENABLE_DEPRECATED_API);
        reject("the seed of the hash tables is not configurable", ConfigKey.HASH_SEED);

        ignore(DEFRAG, ConfigKey.ACTIVE_DEFRAG_CYCLE_US);
        ignore("applies to RDMA, which is not supported", ConfigKey.RDMA_COMPLETION_VECTOR, ConfigKey.RDMA_RX_SIZE);
        ignore(
                SPEED,
                ConfigKey.MAX_NEW_CONNECTIONS_PER_CYCLE,
                ConfigKey.MAX_NEW_TLS_CONNECTIONS_PER_CYCLE,
                ConfigKey.LOOKAHEAD,
                ConfigKey.PREFETCH_BATCH_MAX_SIZE,
                ConfigKey.EVENTS_PER_IO_THREAD,
                ConfigKey.IO_THREADS_ALWAYS_ACTIVE,
                ConfigKey.MIN_IO_THREADS_AVOID_COPY_REPLY,
                ConfigKey.MIN_STRING_SIZE_AVOID_COPY_REPLY,
                ConfigKey.MIN_STRING_SIZE_AVOID_COPY_REPLY_THREADED);
        ignore("diagnostics for the developers of Valkey", ConfigKey.DEBUG_CONTEXT, ConfigKey.ENABLE_DEBUG_ASSERT);
        ignore("vector set commands always run on the event loop", ConfigKey.VSET_FORCE_SINGLE_THREADED_EXECUTION);
        ignore("a packet always gossips about a tenth of the nodes", ConfigKey.CLUSTER_MESSAGE_GOSSIP_PERC);
        ignore(
                "the target of a slot migration applies changes without a buffer",
                ConfigKey.CLUSTER_SLOT_MIGRATION_SYNC_BUFFER_DRAIN_TIMEOUT);
        reject(
                "SCAN and RANDOMKEY also delete expired keys in transactions and scripts",
                ConfigKey.LAZYEXPIRE_NESTED_ARBITRARY_KEYS);
        ignore(
                "a full synchronisation always uses one connection",
                ConfigKey.DUAL_CHANNEL_REPLICATION_ENABLED,
                ConfigKey.REPL_RDB_CHANNEL,
                ConfigKey.REPLICA_FULL_SYNC_BUFFER_LIMIT);
        ignore(LOG, ConfigKey.HIDE_USER_DATA_FROM_LOG, ConfigKey.LOG_FORMAT, ConfigKey.LOG_TIMESTAMP_FORMAT);
    }

    private UnsupportedParameters() {}

    private static void reject(String reason, ConfigKey... keys) {
        for (ConfigKey key : keys) {
            REJECTED.put(key, reason);
        }
    }

    private static void ignore(String reason, ConfigKey... keys) {
        for (ConfigKey key : keys) {
            IGNORED.put(key, reason);
        }
    }

    /** Returns the reason why non-default values of {@code key} are rejected, or null. */
    static @Nullable String rejectionReason(ConfigKey key) {
        return REJECTED.get(key);
    }

    /** Returns the reason why this value, which is not the default, is rejected, or null. */
    static @Nullable String rejectionReason(ConfigKey key, String value) {
        String lower = value.toLowerCase(Locale.ROOT);
        if (key == ConfigKey.SHUTDOWN_ON_SIGTERM && lower.contains("safe")) {
            return "safe is not supported, because an embedded node always stops";
        } else if (key == ConfigKey.REPL_DISKLESS_LOAD && lower.startsWith("flush")) {
            return lower + " is not supported, because a replica keeps its data until it has received the snapshot";
        }
        return rejectionReason(key);
    }

    /** Returns the reason why {@code key} is accepted but ignored, or null. */
    static @Nullable String ignoreReason(ConfigKey key) {
        return IGNORED.get(key);
    }
}
