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
 * What is to be started: what a builder had been told at the moment at which it was asked for it. It can be kept,
 * compared, and started as often as wanted, each time on other ports unless they were chosen.
 *
 * <pre>{@code
 * DeploymentSpec spec = EmbeddedCluster.builder().masters(3).replicas(1).spec();
 * try (RedisDeployment first = spec.start(); RedisDeployment second = spec.start()) { ... }
 * }</pre>
 *
 * <p>Immutable; any thread may use it. Two are equal when they were told the same.
 *
 * @since 0.1.0
 */
public final class DeploymentSpec {
    private final boolean cluster;
    private final ClusterShape shape;
    private final LaunchSpec launch;
    private final @Nullable SentinelPlan sentinels;
    private final EngineChoice engine;

    /** Masters with replicas, watched by sentinels. */
    DeploymentSpec(ClusterShape shape, LaunchSpec launch, SentinelPlan sentinels, EngineChoice engine) {
        this(false, shape, launch, sentinels, engine);
    }

    /** A standalone deployment is a shape with one master. */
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

    /** Whether it is a cluster; else it is standalone masters with their replicas: one, or several with sentinels. */
    public boolean isCluster() {
        return cluster;
    }

    /**
     * How many masters; 1 in a standalone deployment without sentinels. They are the first nodes. All are, when they
     * are unformed.
     */
    public int masters() {
        return shape.masters();
    }

    /** How many replicas each master has. */
    public int replicasPerMaster() {
        return shape.replicasPerMaster();
    }

    /** How many Redis nodes. */
    public int nodes() {
        return shape.nodes();
    }

    /** How many sentinels watch the masters. */
    public int sentinels() {
        return sentinels == null ? 0 : sentinels.ports().size();
    }

    /**
     * After how long without an answer a node is suspected: {@code cluster-node-timeout}, or with sentinels their
     * {@code down-after-milliseconds}.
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

    /** Where the nodes keep their files; empty when they keep them in memory. */
    public Optional<Path> directory() {
        return launch.disks().directory();
    }

    /**
     * The same with other numbers of nodes, on ports that are free.
     *
     * @param masters 1 or more; 1 in a standalone deployment, and with sentinels no more than there are names
     * @param replicasPerMaster 0 or more
     */
    public DeploymentSpec resized(int masters, int replicasPerMaster) {
        if (!cluster && sentinels == null && masters != 1 && masters() == 1) {
            throw new IllegalArgumentException("masters=" + masters + ": a standalone deployment has 1");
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

    /** What its nodes are made of when it is started in real time. */
    public NodeEngine engine() {
        return engine.now();
    }

    /**
     * Starts it in real time, with real ports; as {@link EmbeddedClusterBuilder#start}, {@link EmbeddedRedisBuilder#start}
     * and {@link EmbeddedSentinelBuilder#start}.
     *
     * @return an {@link EmbeddedCluster}, an {@link EmbeddedRedis} or an {@link EmbeddedSentinel}
     * @throws StartFailedException when a port is taken, or files cannot be used; nothing is left running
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
                ? members -> {} // they are what they are
                : cluster ? new ProcessShape(shape, new SeededRandom(LiveWorld.drawSeed())) : formation();
        Long seed = launch.seed();
        return start(
                servers, formation, new LiveWorld(launch.name(), seed == null ? LiveWorld.drawSeed() : seed), null);
    }

    /** Refuses what real servers cannot be asked for. */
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

    /** Under which names and addresses clients may look for the nodes. */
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
     * Starts it in virtual time on the caller's thread; as {@link EmbeddedClusterBuilder#startStepped} and {@link
     * EmbeddedRedisBuilder#startStepped}.
     *
     * @param seed where all chance comes from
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
            throw e; // said wrongly, and refused only now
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
     * Its nodes, and the parameters that differ from those of a node that was told nothing, in one line. Ports,
     * directory, seed and what it is called are left out, and so is what secrets are.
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
