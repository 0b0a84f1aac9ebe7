package io.clusterjar;

import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.launch.ClusterShape;
import io.clusterjar.launch.Formation;
import io.clusterjar.launch.LaunchSpec;
import io.clusterjar.launch.Launcher;
import io.clusterjar.launch.Place;
import io.clusterjar.launch.StandaloneShape;
import io.clusterjar.launch.process.NotAllowedException;
import io.clusterjar.launch.process.ProcessShape;
import io.clusterjar.runtime.Disks;
import io.clusterjar.runtime.LiveWorld;
import io.clusterjar.runtime.SteppedWorld;
import io.clusterjar.runtime.World;
import io.clusterjar.runtime.tls.KeyRing;
import io.clusterjar.time.SeededRandom;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a builder's options. It can be started any number of times, each time on new ports unless the ports are
 * fixed.
 *
 * <pre>{@code
 * DeploymentSpec spec = EmbeddedCluster.builder().masters(3).replicas(1).spec();
 * try (RedisDeployment first = spec.start(); RedisDeployment second = spec.start()) { ... }
 * }</pre>
 *
 * <p>Instances are immutable and thread-safe. Two are equal if their options are equal.
 *
 * @since 0.1.0
 */
public final class DeploymentSpec {
    private final boolean cluster;
    private final ClusterShape shape;
    private final LaunchSpec launch;
    private final @Nullable SentinelPlan sentinels;
    private final EngineChoice engine;

    /** Creates the specification of a Sentinel deployment. */
    DeploymentSpec(ClusterShape shape, LaunchSpec launch, SentinelPlan sentinels, EngineChoice engine) {
        this(false, shape, launch, sentinels, engine);
    }

    DeploymentSpec(
            boolean cluster,
            ClusterShape shape,
            LaunchSpec launch,
            @Nullable SentinelPlan sentinels,
            EngineChoice engine) {
        this.cluster = cluster;
        this.shape = shape;
        this.launch = launch;
        this.sentinels = sentinels;
        this.engine = engine;
    }

    /** Returns true for a cluster, and false for a standalone or Sentinel deployment. */
    public boolean isCluster() {
        return cluster;
    }

    /** Returns the number of masters, which are the first nodes. In an unformed cluster, every node is a master. */
    public int masters() {
        return shape.masters();
    }

    /** Returns the number of replicas of each master. */
    public int replicasPerMaster() {
        return shape.replicasPerMaster();
    }

    /** Returns the number of Redis nodes, excluding sentinels. */
    public int nodes() {
        return shape.nodes();
    }

    /** Returns the number of sentinels, or 0 if there are none. */
    public int sentinels() {
        return sentinels == null ? 0 : sentinels.ports().size();
    }

    /**
     * Returns the failure detection timeout: {@code cluster-node-timeout}, or {@code down-after-milliseconds} for a
     * Sentinel deployment.
     */
    public Duration nodeTimeout() {
        if (sentinels != null) {
            return sentinels.downAfter();
        }
        return Duration.ofMillis(config().number(ConfigKey.CLUSTER_NODE_TIMEOUT));
    }

    /**
     * Returns the sentinels' {@code failover-timeout}, or empty for a deployment without sentinels.
     *
     * @since 0.1.0
     */
    public Optional<Duration> failoverTimeout() {
        return Optional.ofNullable(sentinels).map(SentinelPlan::failoverTimeout);
    }

    private ServerConfig config() {
        return launch.places().get(0).config();
    }

    /** Returns the storage directory, or empty if files are stored in memory. */
    public Optional<Path> directory() {
        return launch.disks().directory();
    }

    /**
     * Returns a copy with different numbers of nodes, on free ports.
     *
     * @param masters 1 or more; exactly 1 for a standalone deployment with one master, and at most the number of master
     *     names for a Sentinel deployment
     * @param replicasPerMaster 0 or more
     */
    public DeploymentSpec resized(int masters, int replicasPerMaster) {
        if (!cluster && sentinels == null && masters != 1 && masters() == 1) {
            throw new IllegalArgumentException("masters=" + masters
                    + ": a standalone deployment with one master can only be resized to masters=1");
        }
        ClusterShape wanted = EmbeddedClusterBuilder.shape(masters, replicasPerMaster);
        ClusterShape other = shape.joined() ? wanted : new ClusterShape(wanted.nodes(), 0, false);
        return new DeploymentSpec(
                cluster,
                other,
                launch.onFreePorts(other.nodes()),
                sentinels == null ? null : sentinels.resized(masters, replicasPerMaster),
                engine);
    }

    /** Returns the engine that {@link #start()} uses. */
    public NodeEngine engine() {
        return engine.now();
    }

    /**
     * Starts the deployment in real time, on TCP ports.
     *
     * @return an {@link EmbeddedCluster}, an {@link EmbeddedRedis} or an {@link EmbeddedSentinel}
     * @throws StartFailedException if a port is in use or a file is unusable; nothing is left running
     */
    public RedisDeployment start() {
        if (engine() != NodeEngine.EMBEDDED) {
            return startReal();
        }
        Long seed = launch.seed();
        KeyRing ring = needsCertificates() ? KeyRing.make(hosts()) : null;
        try {
            LaunchSpec all = complete(true);
            if (ring != null) {
                StartChecks.requireNoCertificateFiles(all);
            }
            LaunchSpec known = all.with(ring == null ? this::shareCertificates : config -> show(ring, config));
            RedisDeployment deployment = start(
                    known,
                    formation(),
                    new LiveWorld(launch.name(), seed == null ? LiveWorld.drawSeed() : seed, launch.eventLoops()),
                    ring == null ? userCertificates() : new Tls(ring));
            if (ring == null) {
                StartChecks.checkCertificates(known, cluster, shape.replicasPerMaster() > 0);
            }
            return deployment;
        } catch (RuntimeException | Error e) {
            if (ring != null) {
                ring.delete();
            }
            throw e;
        }
    }

    private RedisDeployment startReal() {
        NodeEngine real = engine();
        requireFit(real);
        boolean external = real == NodeEngine.EXTERNAL;
        LaunchSpec servers = external ? RealServers.running(launch, shape, engine) : RealServers.in(launch);
        if (external) {
            StartChecks.requirePorts(launch, servers);
        }
        Formation formation = external
                ? members -> {} // external servers keep their topology
                : cluster ? new ProcessShape(shape, new SeededRandom(LiveWorld.drawSeed())) : formation();
        Long seed = launch.seed();
        return start(
                servers, formation, new LiveWorld(launch.name(), seed == null ? LiveWorld.drawSeed() : seed), null);
    }

    /** Rejects options that real servers do not support. */
    private void requireFit(NodeEngine real) {
        Map<String, Boolean> wanted = new LinkedHashMap<>();
        wanted.put("sentinels", sentinels != null);
        wanted.put("tls()", config().number(ConfigKey.PORT) == 0);
        wanted.put("journal(true)", launch.journal());
        wanted.put("openBus()", launch.openBus());
        wanted.put("storage(..)", !launch.disks().equals(Disks.memory()));
        wanted.put("rename-command", !config().renamed().isEmpty());
        wanted.put("unformed(..)", real == NodeEngine.EXTERNAL && !shape.joined());
        wanted.forEach((what, is) -> {
            if (is) {
                throw EngineLimitException.embeddedOnly(what, real);
            }
        });
        if (real == NodeEngine.PROCESS) {
            StartChecks.requireNoAddressParameters(config());
        }
    }

    private LaunchSpec complete(boolean live) {
        return sentinels == null ? launch : launch.and(sentinels.places(live));
    }

    private @Nullable Tls userCertificates() {
        return config().text(ConfigKey.TLS_CERT_FILE).isEmpty() ? null : new Tls(config());
    }

    /** Gives the user's certificates to the sentinels, unless they have their own. */
    private void shareCertificates(ServerConfig member) {
        if (member.number(ConfigKey.PORT) == 0
                && member.text(ConfigKey.TLS_CERT_FILE).isEmpty()) {
            Tls.CERTIFICATE_KEYS.forEach(key -> member.set(key, config().text(key)));
        }
    }

    private boolean needsCertificates() {
        return config().number(ConfigKey.PORT) == 0
                && config().text(ConfigKey.TLS_CERT_FILE).isEmpty();
    }

    /** Returns the host names and addresses for the generated server certificate. */
    private Set<String> hosts() {
        Set<String> hosts = new LinkedHashSet<>(List.of("localhost", "127.0.0.1", "::1"));
        hosts.add(config().text(ConfigKey.CLUSTER_ANNOUNCE_HOSTNAME));
        hosts.add(config().text(ConfigKey.CLUSTER_ANNOUNCE_IP));
        hosts.add(config().text(ConfigKey.REPLICA_ANNOUNCE_IP));
        for (String bound : config().text(ConfigKey.BIND).split(" ")) {
            hosts.add(bound.startsWith("-") ? bound.substring(1) : bound);
        }
        hosts.removeIf(host -> host.isEmpty() || host.contains("*"));
        return hosts;
    }

    private static void show(KeyRing ring, ServerConfig config) {
        config.set(ConfigKey.TLS_CERT_FILE, ring.serverFile().toString());
        config.set(ConfigKey.TLS_KEY_FILE, ring.serverKeyFile().toString());
        config.set(ConfigKey.TLS_CA_CERT_FILE, ring.authorityFile().toString());
    }

    /**
     * Starts the deployment in virtual time on the calling thread. See {@link EmbeddedClusterBuilder#startStepped}.
     *
     * @param seed the seed for all randomness
     * @return an {@link EmbeddedCluster}, an {@link EmbeddedRedis} or an {@link EmbeddedSentinel}
     */
    public RedisDeployment startStepped(long seed) {
        NodeEngine asked = engine.engine();
        if (asked != null && asked != NodeEngine.EMBEDDED) {
            throw EngineLimitException.embeddedOnly("virtual time", asked);
        }
        return start(complete(false), formation(), new SteppedWorld(seed), null);
    }

    private RedisDeployment start(LaunchSpec known, Formation formation, World world, @Nullable Tls tls) {
        try {
            checkFiles(known, world);
            Launcher launcher = Launcher.start(known, world, formation);
            try {
                RedisDeployment deployment = front(launcher, tls);
                deployment.awaitReady();
                return deployment;
            } catch (RuntimeException | Error e) {
                launcher.close();
                throw e;
            }
        } catch (IllegalArgumentException e) {
            throw e; // an invalid option that is detected only at the start
        } catch (NotAllowedException e) {
            throw EngineLimitException.of(e);
        } catch (RuntimeException e) {
            throw new StartFailedException(launch.name() + " cannot start: " + e.getMessage(), e);
        }
    }

    /** Closes the runtime if a check fails, because no launcher owns it yet. */
    private void checkFiles(LaunchSpec known, World world) {
        try {
            if (known.places().get(0).kind() != Place.Kind.EXTERNAL) {
                StartChecks.checkFiles(known, shape.replicasPerMaster() > 0);
            }
        } catch (RuntimeException e) {
            world.close();
            known.disks().end();
            throw e;
        }
    }

    private RedisDeployment front(Launcher launcher, @Nullable Tls tls) {
        if (sentinels != null) {
            return new EmbeddedSentinel(launcher, tls, sentinels);
        }
        return cluster ? new EmbeddedCluster(launcher, tls) : new EmbeddedRedis(launcher, tls, standaloneShape());
    }

    private Formation formation() {
        if (sentinels != null) {
            return sentinels.shape();
        }
        return cluster ? shape : standaloneShape();
    }

    private StandaloneShape standaloneShape() {
        return new StandaloneShape(shape.masters(), shape.replicasPerMaster());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof DeploymentSpec that
                && cluster == that.cluster
                && shape.equals(that.shape)
                && launch.equals(that.launch)
                && engine.equals(that.engine)
                && Objects.equals(sentinels, that.sentinels);
    }

    @Override
    public int hashCode() {
        return shape.hashCode() * 31 + launch.hashCode();
    }

    /**
     * Returns the topology and the non-default parameters on one line. Ports, directory, seed and name are omitted, and
     * secrets are masked.
     */
    @Override
    public String toString() {
        StringBuilder out = new StringBuilder();
        if (!shape.joined()) {
            out.append("unformed=").append(nodes());
        } else if (cluster || sentinels != null) {
            out.append("masters=")
                    .append(masters())
                    .append(" replicasPerMaster=")
                    .append(replicasPerMaster());
        } else {
            out.append("standalone ").append(masters() == 1 ? "" : "masters=" + masters() + " ");
            out.append("replicas=").append(replicasPerMaster());
        }
        if (sentinels != null) {
            out.append(' ').append(sentinels);
        }
        ServerConfig presets = new ServerConfig();
        for (ConfigKey key : ConfigKey.values()) {
            String value = config().text(key);
            if (!value.equals(presets.text(key)) && key != ConfigKey.CLUSTER_ENABLED) {
                out.append(' ').append(key.configName()).append('=').append(key.sensitive() ? "***" : value);
            }
        }
        config().renamed().forEach(renaming -> out.append(" rename-command=").append(renaming));
        config().users().forEach(user -> out.append(" user=").append(user.split(" ", 2)[0]));
        return out.toString();
    }
}
