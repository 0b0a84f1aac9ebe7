package io.clusterjar.internal.settings;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.net.TlsSettings.KeyFiles;
import io.clusterjar.runtime.tls.KeyRing;
import io.clusterjar.runtime.tls.UserCertificates;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Converts between TLS parameters and certificates. Loaded only by deployments that use TLS. */
public final class Certificates {
    private Certificates() {}

    /** Returns the certificates that the parameters name. */
    public static UserCertificates of(ServerConfig config) {
        return new UserCertificates(
                new KeyFiles(
                        config.text(ConfigKey.TLS_CERT_FILE),
                        config.text(ConfigKey.TLS_KEY_FILE),
                        config.text(ConfigKey.TLS_KEY_FILE_PASS)),
                new KeyFiles(
                        config.text(ConfigKey.TLS_CLIENT_CERT_FILE),
                        config.text(ConfigKey.TLS_CLIENT_KEY_FILE),
                        config.text(ConfigKey.TLS_CLIENT_KEY_FILE_PASS)),
                config.text(ConfigKey.TLS_CA_CERT_FILE),
                config.text(ConfigKey.TLS_CA_CERT_DIR));
    }

    /** Generates certificates for all host names and addresses of the nodes. */
    public static KeyRing generate(ServerConfig config) {
        Set<String> hosts = new LinkedHashSet<>(List.of("localhost", "127.0.0.1", "::1"));
        hosts.add(config.text(ConfigKey.CLUSTER_ANNOUNCE_HOSTNAME));
        hosts.add(config.text(ConfigKey.CLUSTER_ANNOUNCE_IP));
        hosts.add(config.text(ConfigKey.REPLICA_ANNOUNCE_IP));
        for (String bound : config.text(ConfigKey.BIND).split(" ")) {
            hosts.add(bound.startsWith("-") ? bound.substring(1) : bound);
        }
        hosts.removeIf(host -> host.isEmpty() || host.contains("*"));
        return KeyRing.generate(hosts);
    }

    /** Sets the parameters to the files of generated certificates. */
    public static void apply(KeyRing ring, ServerConfig config) {
        config.set(ConfigKey.TLS_CERT_FILE, ring.serverFile().toString());
        config.set(ConfigKey.TLS_KEY_FILE, ring.serverKeyFile().toString());
        config.set(ConfigKey.TLS_CA_CERT_FILE, ring.authorityFile().toString());
    }
}
