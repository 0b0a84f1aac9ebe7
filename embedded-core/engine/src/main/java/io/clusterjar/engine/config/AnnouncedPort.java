package io.clusterjar.engine.config;

import java.util.List;

/** The ports that a Redis node can announce in place of its own. Each must differ between the nodes of one host. */
public enum AnnouncedPort {
    CLUSTER(ConfigKey.CLUSTER_ANNOUNCE_PORT, "clients and replicas cannot reach each master"),
    CLUSTER_TLS(ConfigKey.CLUSTER_ANNOUNCE_TLS_PORT, "TLS clients and replicas cannot reach each master"),
    CLUSTER_BUS(ConfigKey.CLUSTER_ANNOUNCE_BUS_PORT, "the cluster cannot fail over"),
    CLUSTER_CLIENT(ConfigKey.CLUSTER_ANNOUNCE_CLIENT_PORT, "clients cannot reach each node"),
    CLUSTER_CLIENT_TLS(ConfigKey.CLUSTER_ANNOUNCE_CLIENT_TLS_PORT, "TLS clients cannot reach each node"),
    REPLICA(ConfigKey.REPLICA_ANNOUNCE_PORT, "sentinels and clients discover every replica at that port");

    private final ConfigKey key;
    private final String effectIfShared;

    AnnouncedPort(ConfigKey key, String effectIfShared) {
        this.key = key;
        this.effectIfShared = effectIfShared;
    }

    /** Returns true if a node with this configuration announces the port. */
    public boolean isSetIn(ServerConfig config) {
        return config.number(key) != 0 && (this == REPLICA || config.flag(ConfigKey.CLUSTER_ENABLED));
    }

    /** Returns the parameter as {@code name=value}. */
    public String setting(ServerConfig config) {
        return key.configName() + "=" + config.text(key);
    }

    /** Returns the parameters that determine the host which belongs to this port, besides {@code bind}. */
    public List<ConfigKey> hostKeys() {
        return switch (this) {
            case REPLICA -> List.of(ConfigKey.REPLICA_ANNOUNCE_IP);
            case CLUSTER, CLUSTER_TLS, CLUSTER_BUS -> List.of(ConfigKey.CLUSTER_ANNOUNCE_IP);
            case CLUSTER_CLIENT, CLUSTER_CLIENT_TLS ->
                List.of(
                        ConfigKey.CLUSTER_ANNOUNCE_IP,
                        ConfigKey.CLUSTER_ANNOUNCE_HOSTNAME,
                        ConfigKey.CLUSTER_ANNOUNCE_CLIENT_IPV4,
                        ConfigKey.CLUSTER_ANNOUNCE_CLIENT_IPV6);
        };
    }

    /** Returns a clause for messages. */
    public String effectIfShared() {
        return effectIfShared;
    }
}
