package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.gossip.ClientDetails;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.config.MachineLink;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.profile.ServerProfile;
import java.util.List;

/** {@link ClusterSettings} backed by the node's configuration. */
final class ConfiguredClusterSettings implements ClusterSettings {
    /** The parameters that a node announces to its peers. */
    static final List<ConfigKey> ANNOUNCED = List.of(
            ConfigKey.CLUSTER_ANNOUNCE_IP,
            ConfigKey.CLUSTER_ANNOUNCE_PORT,
            ConfigKey.CLUSTER_ANNOUNCE_TLS_PORT,
            ConfigKey.CLUSTER_ANNOUNCE_BUS_PORT,
            ConfigKey.CLUSTER_ANNOUNCE_HOSTNAME,
            ConfigKey.CLUSTER_ANNOUNCE_HUMAN_NODENAME,
            ConfigKey.CLUSTER_ANNOUNCE_CLIENT_IPV4,
            ConfigKey.CLUSTER_ANNOUNCE_CLIENT_IPV6,
            ConfigKey.CLUSTER_ANNOUNCE_CLIENT_PORT,
            ConfigKey.CLUSTER_ANNOUNCE_CLIENT_TLS_PORT,
            ConfigKey.AVAILABILITY_ZONE);

    /** A century, which keeps deadlines far from overflow. Negative values are large unsigned numbers. */
    private static final long MAX_DURATION_S = 100L * 365 * 24 * 3600;

    private final ServerConfig config;
    private final BusDebugging debugging;
    private int busPort;

    ConfiguredClusterSettings(ServerConfig config, BusDebugging debugging, int busPort) {
        this.debugging = debugging;
        this.config = config;
        this.busPort = busPort;
    }

    /** Sets the bus port that was actually bound. */
    void busPort(int busPort) {
        this.busPort = busPort;
    }

    @Override
    public boolean has(InjectedBug bug) {
        return config.isInjected(bug);
    }

    @Override
    public boolean sharesClock() {
        return !config.edge().protectsData();
    }

    @Override
    public boolean isSite() {
        return config.edge().siteCopies() > 0;
    }

    @Override
    public long nodeTimeoutMs() {
        return config.number(ConfigKey.CLUSTER_NODE_TIMEOUT);
    }

    @Override
    public long pingIntervalMs() {
        long intervalMs = config.number(ConfigKey.CLUSTER_PING_INTERVAL);
        return intervalMs == 0 ? nodeTimeoutMs() / 2 : Math.min(intervalMs, MAX_DURATION_S * 1000);
    }

    @Override
    public boolean pingsRandomNodes() {
        return !debugging.isRandomPingDisabled();
    }

    @Override
    public boolean reconnects() {
        return !debugging.isReconnectionDisabled();
    }

    @Override
    public boolean requireFullCoverage() {
        return config.flag(ConfigKey.CLUSTER_REQUIRE_FULL_COVERAGE);
    }

    @Override
    public boolean allowReplicaMigration() {
        return config.flag(ConfigKey.CLUSTER_ALLOW_REPLICA_MIGRATION);
    }

    @Override
    public int migrationBarrier() {
        return config.integer(ConfigKey.CLUSTER_MIGRATION_BARRIER);
    }

    @Override
    public boolean replicaNoFailover() {
        return config.flag(ConfigKey.CLUSTER_REPLICA_NO_FAILOVER);
    }

    @Override
    public long linkSendBufferLimitBytes() {
        return config.number(ConfigKey.CLUSTER_LINK_SENDBUF_LIMIT);
    }

    @Override
    public String announcedIp() {
        String configured = config.text(ConfigKey.CLUSTER_ANNOUNCE_IP);
        MachineLink machine = config.machineLink();
        return configured.isEmpty() && machine != null ? machine.announcedIp() : configured;
    }

    @Override
    public int announcedPort() {
        int announced = config.integer(ConfigKey.CLUSTER_ANNOUNCE_PORT);
        return announced == 0 ? config.integer(ConfigKey.PORT) : announced;
    }

    @Override
    public int announcedTlsPort() {
        int announced = config.integer(ConfigKey.CLUSTER_ANNOUNCE_TLS_PORT);
        return announced == 0 ? config.integer(ConfigKey.TLS_PORT) : announced;
    }

    @Override
    public int announcedBusPort() {
        int announced = config.integer(ConfigKey.CLUSTER_ANNOUNCE_BUS_PORT);
        return announced == 0 ? busPort : announced;
    }

    @Override
    public String announcedHostname() {
        return config.text(ConfigKey.CLUSTER_ANNOUNCE_HOSTNAME);
    }

    @Override
    public String announcedNodename() {
        return config.text(ConfigKey.CLUSTER_ANNOUNCE_HUMAN_NODENAME);
    }

    @Override
    public int validityFactor() {
        return config.integer(ConfigKey.CLUSTER_REPLICA_VALIDITY_FACTOR);
    }

    @Override
    public boolean tlsCluster() {
        return config.flag(ConfigKey.TLS_CLUSTER);
    }

    @Override
    public boolean tlsReplication() {
        return config.flag(ConfigKey.TLS_REPLICATION);
    }

    @Override
    public long replicaPingPeriodMs() {
        return config.number(ConfigKey.REPL_PING_REPLICA_PERIOD) * 1000;
    }

    @Override
    public ServerProfile profile() {
        return config.profile();
    }

    @Override
    public long manualFailoverTimeoutMs() {
        return config.number(ConfigKey.CLUSTER_MANUAL_FAILOVER_TIMEOUT);
    }

    @Override
    public long blacklistTtlMs() {
        long ttlS = config.number(ConfigKey.CLUSTER_BLACKLIST_TTL);
        return (ttlS < 0 ? MAX_DURATION_S : Math.min(ttlS, MAX_DURATION_S)) * 1000;
    }

    @Override
    public ClientDetails clientDetails() {
        return ClientDetails.of(config);
    }
}
