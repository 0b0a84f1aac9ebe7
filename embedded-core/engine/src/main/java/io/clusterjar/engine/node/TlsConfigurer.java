package io.clusterjar.engine.node;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ConfigListener;
import io.clusterjar.engine.config.EdgeSettings;
import io.clusterjar.engine.config.InvalidConfigException;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.net.TlsSettings;
import io.clusterjar.engine.port.net.TlsSettings.KeyFiles;
import io.clusterjar.engine.util.NodeLog;
import java.util.List;

/**
 * Applies the TLS parameters to the network at start-up and after each change. No file is read until a parameter
 * enables TLS. Confined to the node's thread.
 */
public final class TlsConfigurer implements ConfigListener {
    /** The parameters that name certificates and their keys. */
    public static final List<ConfigKey> CERTIFICATE_KEYS = List.of(
            ConfigKey.TLS_CERT_FILE,
            ConfigKey.TLS_KEY_FILE,
            ConfigKey.TLS_KEY_FILE_PASS,
            ConfigKey.TLS_CLIENT_CERT_FILE,
            ConfigKey.TLS_CLIENT_KEY_FILE,
            ConfigKey.TLS_CLIENT_KEY_FILE_PASS,
            ConfigKey.TLS_CA_CERT_FILE,
            ConfigKey.TLS_CA_CERT_DIR);

    /** The remaining settings of a TLS context. */
    public static final List<ConfigKey> OTHER_KEYS = List.of(
            ConfigKey.TLS_REPLICATION,
            ConfigKey.TLS_CLUSTER,
            ConfigKey.TLS_AUTH_CLIENTS,
            ConfigKey.TLS_PROTOCOLS,
            ConfigKey.TLS_CIPHERS,
            ConfigKey.TLS_CIPHERSUITES,
            ConfigKey.TLS_PREFER_SERVER_CIPHERS,
            ConfigKey.TLS_SESSION_CACHING,
            ConfigKey.TLS_SESSION_CACHE_SIZE,
            ConfigKey.TLS_SESSION_CACHE_TIMEOUT);

    private final Net net;
    private final ServerConfig config;
    private final NodeLog log;
    /** True if the network has the current settings. */
    private boolean applied;

    private TlsConfigurer(Net net, ServerConfig config, NodeLog log) {
        this.log = log;
        this.net = net;
        this.config = config;
    }

    /**
     * Applies the parameters now and whenever they change.
     *
     * @throws IllegalArgumentException if TLS is enabled and its configuration is invalid
     */
    public static void install(Net net, ServerConfig config, NodeLog log) {
        TlsConfigurer configurer = new TlsConfigurer(net, config, log);
        configurer.apply(false);
        config.onChange(ConfigKey.TLS_PORT, configurer);
        for (ConfigKey key : CERTIFICATE_KEYS) {
            config.onChange(key, configurer);
        }
        for (ConfigKey key : OTHER_KEYS) {
            config.onChange(key, configurer);
        }
    }

    /**
     * Configures the network if TLS is enabled. Files that were already read are read again only with {@code reload}.
     */
    private void apply(boolean reload) {
        boolean enabled = config.integer(ConfigKey.TLS_PORT) != 0
                || config.flag(ConfigKey.TLS_REPLICATION)
                || config.flag(ConfigKey.TLS_CLUSTER);
        if (enabled && (reload || !applied)) {
            net.configureTls(settings(config));
        }
        applied = enabled;
    }

    @Override
    public void onConfigChanged(ConfigKey key) {
        try {
            apply(key != ConfigKey.TLS_PORT);
        } catch (IllegalArgumentException e) {
            log.warning("Failed to configure TLS: " + e.getMessage());
            throw new InvalidConfigException("Unable to update TLS configuration. Check server logs.");
        }
    }

    /** Returns the TLS settings of a node with this configuration. */
    public static TlsSettings settings(ServerConfig config) {
        // As with OpenSSL, disabling the cache still lets clients resume with a session ticket.
        int sessions =
                config.flag(ConfigKey.TLS_SESSION_CACHING) ? config.integer(ConfigKey.TLS_SESSION_CACHE_SIZE) : 1;
        TlsSettings.Outgoing master = config.imported().masterTls();
        return new TlsSettings(
                keyFiles(config, ConfigKey.TLS_CERT_FILE, ConfigKey.TLS_KEY_FILE, ConfigKey.TLS_KEY_FILE_PASS),
                keyFiles(
                        config,
                        ConfigKey.TLS_CLIENT_CERT_FILE,
                        ConfigKey.TLS_CLIENT_KEY_FILE,
                        ConfigKey.TLS_CLIENT_KEY_FILE_PASS),
                config.flag(ConfigKey.TLS_CLUSTER) || config.flag(ConfigKey.TLS_REPLICATION),
                config.path(ConfigKey.TLS_CA_CERT_FILE),
                config.path(ConfigKey.TLS_CA_CERT_DIR),
                TlsSettings.ClientAuth.values()[config.integer(ConfigKey.TLS_AUTH_CLIENTS)],
                config.text(ConfigKey.TLS_PROTOCOLS),
                config.text(ConfigKey.TLS_CIPHERS),
                config.text(ConfigKey.TLS_CIPHERSUITES),
                config.flag(ConfigKey.TLS_PREFER_SERVER_CIPHERS),
                new TlsSettings.SessionCache(sessions, config.integer(ConfigKey.TLS_SESSION_CACHE_TIMEOUT)),
                master,
                master == null ? config.edge() instanceof EdgeSettings.Machine : master.verifiesHost());
    }

    private static KeyFiles keyFiles(ServerConfig config, ConfigKey certificate, ConfigKey key, ConfigKey password) {
        return new KeyFiles(config.path(certificate), config.path(key), config.text(password));
    }
}
