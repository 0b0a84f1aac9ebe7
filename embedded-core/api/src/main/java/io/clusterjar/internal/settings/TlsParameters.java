package io.clusterjar.internal.settings;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.node.TlsConfigurer;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The parameters that a deployment with TLS sets. An explicit value is never replaced: it takes effect, or is rejected
 * if the deployment could not work with it. A server with {@code port 0} listens for clients on a {@code tls-port}.
 */
final class TlsParameters {
    private TlsParameters() {}

    static void applyToNodes(ServerConfig config, Predicate<ConfigKey> isExplicit) {
        config.set(ConfigKey.PORT, 0);
        for (ConfigKey key : List.of(ConfigKey.TLS_CLUSTER, ConfigKey.TLS_REPLICATION)) {
            if (!isExplicit.test(key)) {
                config.set(key, true);
            }
        }
        if (!isExplicit.test(ConfigKey.TLS_AUTH_CLIENTS)) {
            config.set(ConfigKey.TLS_AUTH_CLIENTS, "optional");
        }
    }

    /** Rejects links that would use another protocol than the only port of the nodes. */
    static void checkLinks(ServerConfig config, boolean usesTls, boolean hasPeers) {
        boolean isCluster = config.flag(ConfigKey.CLUSTER_ENABLED);
        if (isCluster) {
            requireProtocol(config, ConfigKey.TLS_CLUSTER, usesTls);
        }
        if (isCluster || hasPeers) {
            requireProtocol(config, ConfigKey.TLS_REPLICATION, usesTls);
        }
    }

    /**
     * Gives the sentinels the TLS settings of the nodes, except the certificates, which may not exist yet.
     *
     * @param own the parameters of {@code sentinelConfig(..)}
     * @param nodes the configuration of the nodes, or null if they do not use TLS
     */
    static void applyToSentinels(ServerConfig sentinel, ConfigDraft own, @Nullable ServerConfig nodes) {
        if (nodes != null) {
            if (own.sets(ConfigKey.TLS_PORT)) {
                throw new IllegalArgumentException("tls-port=" + sentinel.text(ConfigKey.TLS_PORT)
                        + ": with TLS on the nodes, the only port of each sentinel uses TLS too. Remove it, and"
                        + " choose the ports with sentinelPort(..) or --sentinel-port");
            }
            sentinel.set(ConfigKey.PORT, 0);
            for (ConfigKey key : TlsConfigurer.OTHER_KEYS) {
                if (!own.sets(key)) {
                    sentinel.set(key, nodes.text(key));
                }
            }
        }
        requireProtocol(sentinel, ConfigKey.TLS_REPLICATION, nodes != null);
    }

    private static void requireProtocol(ServerConfig config, ConfigKey key, boolean usesTls) {
        if (config.flag(key) != usesTls) {
            throw new IllegalArgumentException(key.configName() + "=" + config.text(key)
                    + (usesTls
                            ? ": the nodes accept only TLS connections. Remove it, or do not use TLS"
                            : ": the nodes have no TLS port. Remove it, or enable TLS with tls() or --tls"));
        }
    }
}
