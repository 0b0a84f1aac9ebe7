package io.clusterjar.engine.core;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ConfigListener;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.profile.ServerProfile;

/** The configuration parameters of the hot path, cached in fields and reloaded when one changes. */
final class Settings implements ConfigListener {
    /** More samples would slow eviction without improving it. */
    private static final int MAX_SAMPLES = 64;

    interface Listener {
        void onSettingsChanged();
    }

    private final ServerConfig config;
    private final Listener listener;

    final boolean clusterEnabled;
    boolean replicaReadOnly;
    /** Not a parameter of Redis; see {@link NodeEnvironment#closeOnReplicaWrite}. */
    boolean closesOnReplicaWrite;

    boolean serveStaleData;
    boolean lazyExpire;
    /** True while {@code import-mode} suspends expiry and eviction. */
    boolean importMode;

    boolean latencyTracking;
    int minReplicasToWrite;
    int maxClients;
    int idleTimeoutSeconds;
    int keepAliveSeconds;
    int hz;
    boolean lfu;
    /** True if the policy evicts the least recently modified keys. */
    boolean lrm;

    long maxMemoryBytes;
    /** In bytes or, if negative, in percent of {@link #maxMemoryBytes}. */
    long maxClientsMemory;

    String evictionPolicy = "noeviction";
    int evictionSamples;
    int evictionTenacity;
    boolean lazyEviction;
    boolean replicaIgnoresMaxMemory;
    int lfuLogFactor;
    int lfuDecayMinutes;
    long bulkLimitBytes;
    long backlogBytes;
    long queryBufferLimitBytes;
    String debugCommand = "no";
    String moduleCommand = "no";
    int keyspaceEvents;
    /** Hard limit, soft limit and soft seconds, for normal, replica and pub/sub clients in turn. */
    long[] outputLimits = new long[9];

    Settings(ServerConfig config, Listener listener) {
        this.config = config;
        clusterEnabled = config.flag(ConfigKey.CLUSTER_ENABLED);
        this.listener = listener;
        for (ConfigKey key : new ConfigKey[] {
            ConfigKey.REPLICA_READ_ONLY,
            ConfigKey.REPLICA_SERVE_STALE_DATA,
            ConfigKey.LAZYFREE_LAZY_EXPIRE,
            ConfigKey.IMPORT_MODE,
            ConfigKey.LATENCY_TRACKING,
            ConfigKey.MIN_REPLICAS_TO_WRITE,
            ConfigKey.MAXCLIENTS,
            ConfigKey.TIMEOUT,
            ConfigKey.TCP_KEEPALIVE,
            ConfigKey.HZ,
            ConfigKey.MAXMEMORY,
            ConfigKey.MAXMEMORY_CLIENTS,
            ConfigKey.MAXMEMORY_POLICY,
            ConfigKey.MAXMEMORY_SAMPLES,
            ConfigKey.MAXMEMORY_EVICTION_TENACITY,
            ConfigKey.LAZYFREE_LAZY_EVICTION,
            ConfigKey.REPLICA_IGNORE_MAXMEMORY,
            ConfigKey.LFU_LOG_FACTOR,
            ConfigKey.LFU_DECAY_TIME,
            ConfigKey.PROTO_MAX_BULK_LEN,
            ConfigKey.REPL_BACKLOG_SIZE,
            ConfigKey.CLIENT_QUERY_BUFFER_LIMIT,
            ConfigKey.NOTIFY_KEYSPACE_EVENTS,
            ConfigKey.CLIENT_OUTPUT_BUFFER_LIMIT,
            ConfigKey.ENABLE_DEBUG_COMMAND,
            ConfigKey.ENABLE_MODULE_COMMAND
        }) {
            config.onChange(key, this);
        }
        reload();
    }

    @Override
    public void onConfigChanged(ConfigKey key) {
        reload();
        listener.onSettingsChanged();
    }

    private void reload() {
        replicaReadOnly = config.flag(ConfigKey.REPLICA_READ_ONLY);
        serveStaleData = config.flag(ConfigKey.REPLICA_SERVE_STALE_DATA);
        lazyExpire = config.flag(ConfigKey.LAZYFREE_LAZY_EXPIRE);
        importMode = config.flag(ConfigKey.IMPORT_MODE);
        latencyTracking = config.flag(ConfigKey.LATENCY_TRACKING);
        minReplicasToWrite = config.integer(ConfigKey.MIN_REPLICAS_TO_WRITE);
        maxClients = (int) Math.min(Integer.MAX_VALUE, config.number(ConfigKey.MAXCLIENTS));
        idleTimeoutSeconds = config.integer(ConfigKey.TIMEOUT);
        keepAliveSeconds = config.integer(ConfigKey.TCP_KEEPALIVE);
        hz = Math.clamp(config.integer(ConfigKey.HZ), 1, 500);
        lfu = config.isLfu();
        maxMemoryBytes = config.number(ConfigKey.MAXMEMORY);
        maxClientsMemory = config.number(ConfigKey.MAXMEMORY_CLIENTS);
        evictionPolicy = config.text(ConfigKey.MAXMEMORY_POLICY);
        lrm = evictionPolicy.endsWith("-lrm");
        evictionSamples = Math.min(MAX_SAMPLES, config.integer(ConfigKey.MAXMEMORY_SAMPLES));
        evictionTenacity = config.integer(ConfigKey.MAXMEMORY_EVICTION_TENACITY);
        lazyEviction = config.flag(ConfigKey.LAZYFREE_LAZY_EVICTION);
        replicaIgnoresMaxMemory = config.flag(ConfigKey.REPLICA_IGNORE_MAXMEMORY);
        lfuLogFactor = config.integer(ConfigKey.LFU_LOG_FACTOR);
        lfuDecayMinutes = config.integer(ConfigKey.LFU_DECAY_TIME);
        backlogBytes = config.number(ConfigKey.REPL_BACKLOG_SIZE);
        bulkLimitBytes = config.number(ConfigKey.PROTO_MAX_BULK_LEN);
        queryBufferLimitBytes = config.number(ConfigKey.CLIENT_QUERY_BUFFER_LIMIT);
        debugCommand = config.text(ConfigKey.ENABLE_DEBUG_COMMAND);
        moduleCommand = config.text(ConfigKey.ENABLE_MODULE_COMMAND);
        keyspaceEvents = config.integer(ConfigKey.NOTIFY_KEYSPACE_EVENTS);
        outputLimits = config.outputLimits();
    }

    ServerProfile profile() {
        return config.profile();
    }
}
