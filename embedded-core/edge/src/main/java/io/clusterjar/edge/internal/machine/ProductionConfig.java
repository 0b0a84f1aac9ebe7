package io.clusterjar.edge.internal.machine;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.EdgeSettings;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.node.TlsConfigurer;
import io.clusterjar.engine.port.net.TlsSettings;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.engine.util.TextDecoder;
import io.clusterjar.internal.settings.NodeSettings;
import io.clusterjar.runtime.tls.TlsContexts;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Completes the merged options and files of a machine: applies the production defaults and the upstream server, refuses
 * what is unsafe, and logs what has no effect. Used by the starting thread.
 */
final class ProductionConfig implements Consumer<NodeSettings.Resolved> {
    private final MachineSettings settings;
    private @Nullable ServerConfig completed;

    ProductionConfig(MachineSettings settings) {
        this.settings = settings;
    }

    /** Returns the configuration, once the builder has resolved it. */
    ServerConfig config() {
        return Objects.requireNonNull(completed);
    }

    @Override
    public void accept(NodeSettings.Resolved resolved) {
        ServerConfig config = resolved.config();
        List<String> unused = new ArrayList<>(config.imported().overridden());
        if (!resolved.sets(ConfigKey.ENABLE_DEBUG_COMMAND)) {
            config.set(ConfigKey.ENABLE_DEBUG_COMMAND, "no");
        }

        requireCertificateForTlsPort(config);
        checkBind(resolved);
        if (config.flag(ConfigKey.CLUSTER_ENABLED)) {
            configurePeers(config);
        } else {
            configureUpstream(resolved, unused);
        }
        boolean confirms =
                settings.confirmsAsMaster() && config.text(ConfigKey.REPLICAOF).isEmpty();
        config.edge(new EdgeSettings.Machine(confirms, settings.outboxLimits(), false));
        config.ignoredParameters().forEach((name, reason) -> {
            if (!name.equals(ConfigKey.REPLICAOF.configName())) {
                unused.add(name + " (" + reason + ")");
            }
        });
        if (!unused.isEmpty()) {
            warnOnce("not applied:\n  " + String.join("\n  ", unused));
        }
        completed = config;
    }

    /** The builder can resolve the configuration several times. */
    private void warnOnce(String message) {
        if (completed == null) {
            LazyLogger.of("io.clusterjar.edge").log(Level.WARNING, settings.name() + ": " + message);
        }
    }

    /** A test deployment would generate certificates that no client trusts. */
    private static void requireCertificateForTlsPort(ServerConfig config) {
        if (hasTlsPort(config) && config.text(ConfigKey.TLS_CERT_FILE).isEmpty()) {
            throw new IllegalArgumentException(
                    (config.number(ConfigKey.TLS_PORT) == 0 ? "port=0" : "tls-port=" + config.text(ConfigKey.TLS_PORT))
                            + " needs a certificate. Set tls-cert-file, tls-key-file and tls-ca-cert-file, or remove it");
        }
    }

    private static void checkBind(NodeSettings.Resolved resolved) {
        ServerConfig config = resolved.config();
        String bind = config.text(ConfigKey.BIND);
        boolean hasRequired = false;
        for (String entry : bind.split(" ")) {
            boolean isOptional = entry.startsWith("-");
            hasRequired |= !isOptional && !entry.isEmpty();
        }
        if (!hasRequired) {
            throw new IllegalArgumentException("bind=" + bind + " needs an address that is not optional");
        }
        if (resolved.openUsers().isEmpty()) {
            return;
        } else if (!BindAddresses.areExposed(bind)) {
            config.loopbackBind(bind);
            return;
        }
        if (config.number(ConfigKey.PORT) != 0
                || !config.text(ConfigKey.TLS_AUTH_CLIENTS).equals("yes")) {
            throw new IllegalArgumentException("bind=" + bind + " accepts clients from other machines, but user "
                    + resolved.openUsers().getFirst() + " needs no password. Set a password, give every user in the ACL"
                    + " one, or require client certificates with TLS and tls-auth-clients yes");
        }
        if (!resolved.sets(ConfigKey.PROTECTED_MODE)) { // it would reject the clients despite their certificates
            config.set(ConfigKey.PROTECTED_MODE, false);
        }
    }

    /** Lets the replicas of a cluster log in as the default user, unless they have credentials of their own. */
    private void configurePeers(ServerConfig config) {
        if (settings.upstream() != null || !config.text(ConfigKey.REPLICAOF).isEmpty()) {
            throw new IllegalArgumentException("replicaOf is not possible in a cluster. Remove it, or the peers");
        }
        // The machines also send this password as text, in their requests to each other.
        ConfigKey login = config.text(ConfigKey.MASTERAUTH).isEmpty() ? ConfigKey.REQUIREPASS : ConfigKey.MASTERAUTH;
        TextDecoder.utf8("In a site, " + login.configName(), config.text(login));
        if (login == ConfigKey.MASTERAUTH) {
            return;
        }
        if (!config.imported().username().isEmpty()) {
            throw new IllegalArgumentException("The ACL restricts the default user, so the machines cannot log in to"
                    + " each other. Set masteruser and masterauth to a user with all permissions");
        }
        config.set(ConfigKey.MASTERAUTH.configName(), config.password());
    }

    private void configureUpstream(NodeSettings.Resolved resolved, List<String> unused) {
        ServerConfig config = resolved.config();
        if (!resolved.sets(ConfigKey.TLS_REPLICATION)) { // the master's protocol is independent of this node's
            config.set(ConfigKey.TLS_REPLICATION, false);
        }
        if (resolved.sets(ConfigKey.REPLICA_PRIORITY) && config.number(ConfigKey.REPLICA_PRIORITY) != 0) {
            unused.add("replica-priority (a sentinel never promotes an edge machine)");
        }
        config.set(ConfigKey.REPLICA_PRIORITY, 0);
        UpstreamSettings upstream = settings.upstream();
        if (Boolean.TRUE.equals(settings.confirmReplies())
                && (upstream != null || !config.text(ConfigKey.REPLICAOF).isEmpty())) {
            throw new IllegalArgumentException(
                    "confirmReplies is not possible with replicaOf, because only a master confirms. Remove one of them");
        }
        if (upstream != null) {
            if (!config.text(ConfigKey.REPLICAOF).isEmpty()) {
                unused.add("replicaof " + config.text(ConfigKey.REPLICAOF) + " (replicaOf(..) overrides it)");
            }
            config.setReplicaOf(upstream.host() + " " + upstream.port());
            if (upstream.password() != null) {
                if (resolved.sets(ConfigKey.MASTERAUTH) || resolved.sets(ConfigKey.MASTERUSER)) {
                    unused.add("masteruser and masterauth (replicaOf(..) overrides them)");
                }
                config.set("masteruser", Objects.toString(upstream.user(), ""));
                config.set("masterauth", upstream.password());
            }
            if (upstream.tls() != null) {
                useTlsToMaster(config, upstream.tls().outgoing());
                return;
            }
        }
        boolean checksHostName = upstream == null || upstream.checksHostName();
        if (config.flag(ConfigKey.TLS_REPLICATION)
                && (!checksHostName || config.text(ConfigKey.TLS_CERT_FILE).isEmpty())) {
            useTlsToMaster(config, outgoingOfParameters(config, checksHostName));
        } else if (!config.flag(ConfigKey.TLS_REPLICATION) && !hasTlsPort(config)) {
            for (ConfigKey key : List.of(ConfigKey.TLS_CERT_FILE, ConfigKey.TLS_CA_CERT_FILE)) {
                if (!config.text(key).isEmpty()) {
                    unused.add(key.configName() + " (neither a port nor the link to the master uses TLS)");
                }
            }
        }
    }

    private static boolean hasTlsPort(ServerConfig config) {
        return config.number(ConfigKey.PORT) == 0 || config.number(ConfigKey.TLS_PORT) != 0;
    }

    private static TlsSettings.Outgoing outgoingOfParameters(ServerConfig config, boolean checksHostName) {
        String caFile = config.path(ConfigKey.TLS_CA_CERT_FILE);
        String caDirectory = config.path(ConfigKey.TLS_CA_CERT_DIR);
        if (caFile.isEmpty() && caDirectory.isEmpty()) {
            throw new IllegalArgumentException("tls-replication=yes needs tls-ca-cert-file or tls-ca-cert-dir");
        }
        TlsSettings files = TlsConfigurer.settings(config);
        TlsSettings.KeyFiles client = files.client().certificate().isEmpty() ? files.server() : files.client();
        return new TlsSettings.Outgoing(client, caFile, caDirectory, checksHostName);
    }

    private static void useTlsToMaster(ServerConfig config, TlsSettings.Outgoing files) {
        TlsContexts.forClient(files); // rejects an invalid file before anything starts
        config.set(ConfigKey.TLS_REPLICATION, true);
        config.imported(config.imported().withMasterTls(files));
    }
}
