package io.clusterjar.internal.settings;

import io.clusterjar.NodeEngine;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ConfigSource;
import io.clusterjar.engine.config.ImportedFiles.Origins;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.internal.EngineLimits;
import io.clusterjar.internal.launch.ClusterLayout;
import io.clusterjar.internal.launch.HostFiles;
import io.clusterjar.internal.launch.LaunchSpec;
import io.clusterjar.internal.launch.LinkVerifier;
import io.clusterjar.internal.launch.NodeDefinition;
import io.clusterjar.runtime.os.NameResolver;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks that run before a deployment starts, so that no setting or file is ignored silently. */
public final class StartChecks {
    /** Parameters that engine PROCESS sets itself to route all traffic through the deployment's network. */
    private static final List<ConfigKey> SET_FOR_PROCESSES = List.of(
            ConfigKey.BIND,
            ConfigKey.REPLICA_ANNOUNCE_IP,
            ConfigKey.REPLICA_ANNOUNCE_PORT,
            ConfigKey.CLUSTER_PORT,
            ConfigKey.CLUSTER_ANNOUNCE_IP,
            ConfigKey.CLUSTER_ANNOUNCE_PORT,
            ConfigKey.CLUSTER_ANNOUNCE_BUS_PORT);

    private static final List<ConfigKey> SET_FOR_GENERATED_CERTIFICATES =
            List.of(ConfigKey.TLS_CERT_FILE, ConfigKey.TLS_KEY_FILE, ConfigKey.TLS_CA_CERT_FILE);

    private StartChecks() {}

    /** Warns of skipped modules. A production node reports those with its ignored parameters. */
    public static void warnOfDroppedDirectives(LaunchSpec launch) {
        ServerConfig config = launch.definitions().getFirst().config();
        if (!launch.production()) {
            config.skippedModuleDirectives()
                    .forEach(directive -> LazyLogger.of(StartChecks.class)
                            .log(Level.WARNING, launch.name() + ": not applied: " + directive));
        }
    }

    /** Checks the files and the addresses of the servers that a deployment starts itself. */
    public static void checkOwnServers(ClusterLayout shape, LaunchSpec launch, @Nullable SentinelGroupSpec sentinels) {
        checkFiles(launch, shape.replicasPerMaster() > 0);
        AnnouncedAddresses.check(shape, launch, sentinels);
    }

    /** Looks up the host names in {@code bind} on the starting thread, so that no event loop waits for them. */
    public static void resolveBindNames(LaunchSpec launch, NameResolver names) {
        for (String entry :
                launch.definitions().getFirst().config().text(ConfigKey.BIND).split(" ")) {
            String host = entry.startsWith("-") ? entry.substring(1) : entry;
            try {
                if (!host.isEmpty() && !host.contains("*")) {
                    names.await(host, NameResolver.TIMEOUT_MS);
                }
            } catch (IOException e) {
                LazyLogger.of(StartChecks.class).log(Level.WARNING, launch.name() + ": bind: " + e.getMessage());
            }
        }
    }

    /** Logs a warning for each missing or misplaced file, and rejects an ACL file that locks out the replicas. */
    public static void checkFiles(LaunchSpec launch, boolean hasReplicas) {
        HostFiles files = new HostFiles(launch.disks());
        for (String warning : files.warnings(launch.definitions())) {
            LazyLogger.of(StartChecks.class).log(Level.WARNING, launch.name() + ": " + warning);
        }
        NodeDefinition first = launch.definitions().getFirst();
        if (hasReplicas && first.config().text(ConfigKey.MASTERAUTH).isEmpty()) {
            byte[] aclFile = files.readAclFile(first);
            if (aclFile != null
                    && ConfigSource.decode(first.config().text(ConfigKey.ACLFILE), aclFile).lines().stream()
                            .anyMatch(StartChecks::restrictsDefaultUser)) {
                throw new IllegalArgumentException("aclfile=" + first.config().text(ConfigKey.ACLFILE)
                        + " requires authentication, but masterauth is empty, so replicas cannot connect."
                        + " Set masterauth, and masteruser for a user other than default");
            }
        }
    }

    private static boolean hasAnyCertificate(LaunchSpec launch) {
        for (NodeDefinition definition : launch.definitions()) {
            if (hasCertificate(definition.config())) {
                return true;
            }
        }
        return false;
    }

    private static boolean restrictsDefaultUser(String line) {
        List<String> rules = List.of(line.strip().toLowerCase(Locale.ROOT).split(" +"));
        return line.strip().matches("user default( .*)?") && !(rules.contains("on") && rules.contains("nopass"));
    }

    /** Rejects certificate files that the generated certificates would replace. */
    public static void requireNoCertificateFiles(LaunchSpec launch) {
        for (NodeDefinition definition : launch.definitions()) {
            for (ConfigKey key : SET_FOR_GENERATED_CERTIFICATES) {
                String file = definition.config().text(key);
                if (!file.isEmpty()) {
                    throw new IllegalArgumentException(key.configName() + "=" + file + " would have no effect on "
                            + definition.name() + ": tls() generates all certificates unless config(..) sets"
                            + " tls-cert-file. Set tls-cert-file, tls-key-file and tls-ca-cert-file, or none of them");
                }
            }
        }
    }

    /** Rejects a certificate with which real servers could not connect to each other. */
    public static void checkCertificates(LaunchSpec launch, boolean isCluster, boolean hasReplicas) {
        if (launch.production() || !hasAnyCertificate(launch)) {
            return; // no TLS class is loaded for a deployment without TLS
        }
        List<NodeDefinition> servers = launch.definitions();
        boolean hasSentinels = servers.stream().anyMatch(it -> it.kind() == NodeDefinition.Kind.SENTINEL);
        Set<List<Object>> checked = new HashSet<>();
        for (NodeDefinition from : servers) {
            for (NodeDefinition to : servers) {
                ServerConfig client = from.config();
                ServerConfig server = to.config();
                if (from.name().equals(to.name()) || !hasCertificate(client) || !hasCertificate(server)) {
                    continue;
                }
                boolean usesBus = isCluster && usesTls(client, ConfigKey.TLS_CLUSTER);
                boolean isMaster = to.name().equals(servers.getFirst().name())
                        || (to.kind() != NodeDefinition.Kind.SENTINEL
                                && (isCluster || hasSentinels)
                                && LinkVerifier.canBePromoted(server));
                boolean connects = from.kind() == NodeDefinition.Kind.SENTINEL
                        ? usesTls(servers.getFirst().config(), ConfigKey.TLS_REPLICATION)
                        : hasReplicas && isMaster && usesTls(client, ConfigKey.TLS_REPLICATION);
                String authClients = server.text(ConfigKey.TLS_AUTH_CLIENTS);
                if ((usesBus || connects)
                        && checked.add(List.of(Certificates.of(client), Certificates.of(server), authClients))) {
                    TlsHandshake.check(client, server, usesBus);
                }
            }
        }
    }

    private static boolean hasCertificate(ServerConfig config) {
        return !config.text(ConfigKey.TLS_CERT_FILE).isEmpty();
    }

    /** {@code tls()} enables TLS on all links, but production does so only if its files do. */
    private static boolean usesTls(ServerConfig config, ConfigKey key) {
        Origins origins = config.imported().origins();
        return config.flag(key)
                && (origins.configFiles().isEmpty() || origins.lines().containsKey(key.configName()));
    }

    /** Rejects parameters that engine PROCESS would override. */
    public static void requireNoAddressParameters(ServerConfig config) {
        ServerConfig defaults = new ServerConfig(config.profile());
        for (ConfigKey key : SET_FOR_PROCESSES) {
            String value = config.text(key);
            if (!value.equals(defaults.text(key)) && !value.equals("127.0.0.1")) {
                throw EngineLimits.embeddedOnly(key.configName() + "=" + value, NodeEngine.PROCESS);
            }
        }
        String nodesFile = config.text(ConfigKey.CLUSTER_CONFIG_FILE);
        if (nodesFile.contains("/")) { // all processes would share a file outside their directories
            throw EngineLimits.embeddedOnly("cluster-config-file=" + nodesFile, NodeEngine.PROCESS);
        }
    }

    /** Rejects fixed ports that none of the external servers listens on. */
    public static void requirePorts(LaunchSpec planned, LaunchSpec external) {
        for (NodeDefinition definition : planned.definitions()) {
            int port = definition.address().port();
            if (port != 0
                    && external.definitions().stream()
                            .noneMatch(server -> server.address().port() == port)) {
                throw EngineLimits.managedOnly("port=" + port);
            }
        }
    }

    /** Rejects client ports whose cluster bus ports would be out of range. */
    public static void checkBusPorts(int[] ports) {
        for (int port : ports) {
            if (port + Address.BUS_PORT_OFFSET > Address.MAX_PORT) {
                throw new IllegalArgumentException("port=" + port + " is too high: the cluster bus port is "
                        + Address.BUS_PORT_OFFSET + " higher and must not exceed " + Address.MAX_PORT);
            }
        }
    }
}
