package io.clusterjar.internal.settings;

import io.clusterjar.engine.config.AnnouncedPort;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.node.ClientListeners;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.internal.launch.ClusterLayout;
import io.clusterjar.internal.launch.LaunchSpec;
import io.clusterjar.internal.launch.NodeDefinition;
import io.clusterjar.runtime.virtualnet.VirtualAddresses;
import java.lang.System.Logger.Level;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks the addresses that servers announce. Containers can all announce one port, because each has its own host. The
 * servers of a deployment share one host and one configuration, so the same settings give them all one address.
 *
 * <p>Most such deployments still serve clients, so they cause only a warning.
 */
public final class AnnouncedAddresses {
    private AnnouncedAddresses() {}

    /** Runs all checks for a deployment that is about to start. */
    public static void check(ClusterLayout shape, LaunchSpec launch, @Nullable SentinelGroupSpec sentinels) {
        if (shape.nodes() > 1) {
            checkNodes(launch.name(), launch.definitions().getFirst());
            checkClosedBus(launch);
        }
        if (sentinels != null) {
            checkSentinels(launch, sentinels);
        }
    }

    /** Logs a warning for each announced address of a node whose configuration other nodes share. */
    public static void checkNodes(String deployment, NodeDefinition node) {
        ServerConfig config = node.config();
        for (AnnouncedPort port : AnnouncedPort.values()) {
            if (port.isSetIn(config)) {
                warn(deployment, port.setting(config) + " is shared by all nodes, so " + port.effectIfShared());
            }
        }
        ConfigKey host = config.announcedHostKey();
        checkHost(deployment, node, host.configName(), config.text(host));
    }

    /** Logs a warning if cluster nodes with a wildcard announce another machine, which cannot forward a closed bus. */
    private static void checkClosedBus(LaunchSpec launch) {
        NodeDefinition node = launch.definitions().getFirst();
        ServerConfig config = node.config();
        String host = config.text(ConfigKey.CLUSTER_ANNOUNCE_IP);
        if (config.localHosts().isKnown()
                && config.flag(ConfigKey.CLUSTER_ENABLED)
                && !launch.openBus()
                && !host.isEmpty()
                && ClientListeners.bindsWildcard(config)
                && !ClientListeners.isBoundTo(config, node.address(), host)) {
            warn(
                    launch.name(),
                    "cluster-announce-ip=" + host + " is not an address of this machine that bind covers, so the"
                            + " nodes cannot reach each other and cannot fail over");
        }
    }

    /** Logs a warning for each announced address at which the sentinels cannot reach each other. */
    private static void checkSentinels(LaunchSpec launch, SentinelGroupSpec sentinels) {
        String deployment = launch.name();
        if (sentinels.ports().size() < 2) {
            return;
        }
        String port = sentinels.shape().option("announce-port");
        if (!port.isEmpty() && Long.parseLong(port) != 0) {
            warn(
                    deployment,
                    "announce-port=" + port + " is shared by all sentinels, so they cannot agree on a failover");
        }
        checkHost(
                deployment,
                launch.definitions().get(sentinels.shape().nodes()),
                "announce-ip",
                sentinels.shape().option("announce-ip"));
    }

    private static void checkHost(String deployment, NodeDefinition server, String parameter, String host) {
        if (!host.isEmpty()
                && !ClientListeners.bindsWildcard(server.config())
                && !ClientListeners.isBoundTo(server.config(), server.address(), host)) {
            warn(
                    deployment,
                    parameter + "=" + host + " is not an address in bind, so peers and clients that use it"
                            + " cannot connect unless it forwards the port of every server",
                    "Add it to bind, or remove it");
        } else if (server.isProtectedAt(host) && ClientListeners.isBoundTo(server.config(), server.address(), host)) {
            warn(
                    deployment,
                    parameter + "=" + host + " is announced, but protected mode refuses every client there",
                    "Set a password, or protected-mode no");
        }
    }

    private static void warn(String deployment, String problem) {
        warn(deployment, problem, "Remove it: each server then announces its own address");
    }

    private static void warn(String deployment, String problem, String remedy) {
        LazyLogger.of(AnnouncedAddresses.class).log(Level.WARNING, deployment + ": " + problem + ". " + remedy);
    }

    /** Returns true if the servers tell each other to connect to 127.0.0.1, where they must then be. */
    public static boolean includeLoopback(ServerConfig config, String ofSentinels) {
        List<String> names = List.of("localhost", VirtualAddresses.TUTORIAL.host());
        return names.contains(config.text(ConfigKey.REPLICA_ANNOUNCE_IP))
                || names.contains(config.text(ConfigKey.CLUSTER_ANNOUNCE_IP))
                || names.contains(ofSentinels);
    }
}
