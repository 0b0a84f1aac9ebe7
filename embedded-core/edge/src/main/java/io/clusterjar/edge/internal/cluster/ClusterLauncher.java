package io.clusterjar.edge.internal.cluster;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.NodeEngine;
import io.clusterjar.StartFailedException;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.internal.machine.CertificateRenewal;
import io.clusterjar.edge.internal.machine.DataDirectory;
import io.clusterjar.edge.internal.machine.Machine;
import io.clusterjar.edge.internal.machine.MachineLauncher;
import io.clusterjar.edge.internal.machine.MachineSettings;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.EdgeSettings;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.util.IpLiterals;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.internal.settings.NodeSettings;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;

/** Starts the nodes of a machine, each as a cluster of its own without slots. */
public final class ClusterLauncher {
    private static final int NODE_TIMEOUT_MS = 5000;
    private static final int SITE_PORT_TRIES = 20;
    /** The ports of a site are below the ephemeral ports of common systems. */
    private static final int FIRST_SITE_PORT = 10_000;

    private static final int LAST_SITE_PORT = 20_000;

    private ClusterLauncher() {}

    /** Starts a machine that owns its nodes. */
    public static Machine start(MachineSettings settings, ClusterSettings cluster) {
        DataDirectory.check(settings, true);
        EmbeddedClusterBuilder builder = MachineLauncher.configure(
                EmbeddedCluster.builder().unformed(cluster.nodeCount()).openBus(), settings);
        AtomicReference<NodeSettings.Resolved> completed = new AtomicReference<>();
        Handles.settings(builder).addCompletion(resolved -> {
            configure(resolved, cluster);
            requireOwnPort(settings, resolved, cluster);
            BusProtection.require(resolved.config(), cluster);
            announceBoundAddress(resolved);
            completed.set(resolved);
        });
        var _ = builder.spec(); // refuses the options before the directory changes
        new SiteDirectory(settings).prepareFor(cluster.replicas());
        DataDirectory.prepareSite(settings, Objects.requireNonNull(completed.get()));
        Machine machine = CertificateRenewal.addTo(Machine.owning(settings, builder.start()));
        if (cluster.replicas() == 1 && settings.confirmsAsMaster()) {
            LazyLogger.of("io.clusterjar.edge")
                    .log(
                            Level.WARNING,
                            settings.name() + ": with one replica, a shard waits while either of its copies is away."
                                    + " Use a site of three machines with two replicas, which need three ports each");
        }
        return machine;
    }

    /** Returns the builder of a deployment in memory that has the nodes of all machines. */
    static EmbeddedClusterBuilder siteBuilder(ClusterSettings cluster) {
        EmbeddedClusterBuilder builder = EmbeddedCluster.builder()
                .unformed(cluster.machines() * cluster.nodeCount())
                .engine(NodeEngine.EMBEDDED)
                .config("appendonly", "yes");
        Handles.settings(builder).addCompletion(resolved -> configure(resolved, cluster));
        return builder;
    }

    /** Starts the nodes of all machines in one deployment, in memory and on consecutive loopback ports. */
    public static EmbeddedCluster startSite(MachineSettings settings, ClusterSettings cluster) {
        EmbeddedClusterBuilder builder =
                siteBuilder(cluster).name(settings.name()).version(settings.version());
        EdgeSettings edge =
                new EdgeSettings.Site(cluster.nodeCount(), settings.confirmsAsMaster(), settings.outboxLimits());
        Handles.settings(builder).addCompletion(resolved -> resolved.config().edge(edge));
        Handles.settings(builder).parameters().implementBusProtection();
        Handles.settings(builder).useFilesOfMachines();
        settings.modules().forEach(builder::modules);
        settings.parameters().forEach(parameter -> builder.config(parameter.getKey(), parameter.getValue()));
        settings.configFiles().forEach(builder::configFile);
        builder.config("bind", "127.0.0.1");
        if (settings.password() != null) {
            builder.password(settings.password());
        }
        if (settings.aclFile() != null) {
            builder.aclFile(settings.aclFile());
        }
        for (int tries = 1; ; tries++) {
            try {
                return builder.port(ThreadLocalRandom.current().nextInt(FIRST_SITE_PORT, LAST_SITE_PORT))
                        .start();
            } catch (StartFailedException portInUse) {
                if (tries == SITE_PORT_TRIES) {
                    throw portInUse;
                }
            }
        }
    }

    private static void configure(NodeSettings.Resolved resolved, ClusterSettings cluster) {
        ServerConfig config = resolved.config();
        if (resolved.sets(ConfigKey.CLUSTER_ANNOUNCE_HUMAN_NODENAME)) {
            throw new IllegalArgumentException(Marker.PARAMETER + " identifies the machines to each other. Remove it");
        }
        if (resolved.sets(ConfigKey.CLUSTER_ALLOW_REPLICA_MIGRATION)
                && config.flag(ConfigKey.CLUSTER_ALLOW_REPLICA_MIGRATION)) {
            throw new IllegalArgumentException(
                    "cluster-allow-replica-migration=yes could move a replica to the machine of its master. Remove it");
        }
        if (config.number(ConfigKey.CLUSTER_PORT) != 0) {
            throw new IllegalArgumentException("cluster-port is always 10000 above the client port. Remove it");
        }
        config.set(ConfigKey.CLUSTER_ALLOW_REPLICA_MIGRATION, false);
        config.edge(config.edge().inSite(cluster.nodeCount()));
        if (!resolved.sets(ConfigKey.CLUSTER_NODE_TIMEOUT)) {
            config.set(ConfigKey.CLUSTER_NODE_TIMEOUT, NODE_TIMEOUT_MS);
        }
        if (cluster.minReplicasToWrite() > 0) {
            config.set(ConfigKey.MIN_REPLICAS_TO_WRITE, cluster.minReplicasToWrite());
        }
    }

    private static void requireOwnPort(
            MachineSettings settings, NodeSettings.Resolved resolved, ClusterSettings cluster) {
        int port = settings.port() != 0 ? settings.port() : resolved.portsFromFiles(1)[0];
        if (cluster.peers().stream().noneMatch(peer -> peer.port() == port)) {
            throw new IllegalArgumentException(
                    (port == 0 ? "port is not set" : "port=" + port + " is not a peer's port") + ". The peers "
                            + cluster.peers() + " must include this machine with its port");
        }
    }

    /** Outgoing connections can leave from another address, which the other nodes would then try to reach. */
    private static void announceBoundAddress(NodeSettings.Resolved resolved) {
        String bind = resolved.config().text(ConfigKey.BIND);
        if (!resolved.sets(ConfigKey.CLUSTER_ANNOUNCE_IP)
                && IpLiterals.isLiteral(bind)
                && !new Address(bind, 0).isWildcard()) {
            resolved.config().set(ConfigKey.CLUSTER_ANNOUNCE_IP, bind);
        }
    }
}
