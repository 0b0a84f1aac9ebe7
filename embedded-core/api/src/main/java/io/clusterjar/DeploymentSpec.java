package io.clusterjar;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.node.TlsConfigurer;
import io.clusterjar.engine.port.time.SeededRandom;
import io.clusterjar.internal.EngineLimits;
import io.clusterjar.internal.launch.ClusterLayout;
import io.clusterjar.internal.launch.ConfiguredRoleLayout;
import io.clusterjar.internal.launch.DeploymentLayout;
import io.clusterjar.internal.launch.LaunchSpec;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.NodeDefinition;
import io.clusterjar.internal.launch.StandaloneLayout;
import io.clusterjar.internal.launch.StartupClasses;
import io.clusterjar.internal.managed.ManagedOptions;
import io.clusterjar.internal.process.ExternalServerException;
import io.clusterjar.internal.process.ProcessClusterFormation;
import io.clusterjar.internal.report.ConfigSummary;
import io.clusterjar.internal.settings.AnnouncedAddresses;
import io.clusterjar.internal.settings.CertificateCopies;
import io.clusterjar.internal.settings.Certificates;
import io.clusterjar.internal.settings.EngineOptions;
import io.clusterjar.internal.settings.MachineAddresses;
import io.clusterjar.internal.settings.RedisServerSpecs;
import io.clusterjar.internal.settings.SentinelGroupSpec;
import io.clusterjar.internal.settings.StartChecks;
import io.clusterjar.internal.settings.Versions;
import io.clusterjar.runtime.ClassPreloader;
import io.clusterjar.runtime.NodeRuntime;
import io.clusterjar.runtime.RealTimeRuntime;
import io.clusterjar.runtime.VirtualTimeRuntime;
import io.clusterjar.runtime.tls.KeyRing;
import io.clusterjar.runtime.virtualnet.VirtualAddresses;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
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
    private final ClusterLayout shape;
    private final LaunchSpec launch;
    private final @Nullable SentinelGroupSpec sentinels;
    private final EngineOptions engine;
    private final @Nullable ManagedOptions managed;
    private final boolean requestsTls;

    DeploymentSpec(
            boolean cluster,
            ClusterLayout shape,
            LaunchSpec launch,
            @Nullable SentinelGroupSpec sentinels,
            EngineOptions engine,
            @Nullable ManagedOptions managed,
            boolean requestsTls) {
        if (!shape.joined() && launch.initialData() != null) {
            throw new IllegalArgumentException("initialData=" + launch.initialData()
                    + " needs masters that own slots; use masters(..) instead of unformed(..)");
        }
        this.cluster = cluster;
        this.shape = shape;
        this.launch = launch;
        this.sentinels = sentinels;
        this.engine = engine;
        this.managed = managed;
        this.requestsTls = requestsTls;
    }

    /** Returns true for a cluster, and false for a standalone or Sentinel deployment. */
    public boolean isCluster() {
        return cluster;
    }

    /** Returns the number of masters, which are the first nodes. In an unformed cluster, every node is a master. */
    public int masters() {
        return shape.masters();
    }

    /**
     * Returns the number of replicas of each master.
     *
     * @since 0.1.0
     */
    public int replicas() {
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
        return Optional.ofNullable(sentinels).map(SentinelGroupSpec::failoverTimeout);
    }

    private ServerConfig config() {
        return launch.definitions().getFirst().config();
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
        ClusterLayout requested = EmbeddedClusterBuilder.shape(masters, replicasPerMaster);
        ClusterLayout other = shape.joined() ? requested : new ClusterLayout(requested.nodes(), 0, false);
        return new DeploymentSpec(
                cluster,
                other,
                launch.onFreePorts(other),
                sentinels == null ? null : sentinels.resized(masters, replicasPerMaster),
                engine,
                managed,
                requestsTls);
    }

    /** Returns the version with which the nodes start. */
    public ServerVersion version() {
        return Versions.of(config().profile());
    }

    /** Returns the engine that {@link #start()} uses. */
    public NodeEngine engine() {
        return engine.resolve();
    }

    /**
     * Starts the deployment in real time, on TCP ports.
     *
     * @return an {@link EmbeddedCluster}, an {@link EmbeddedRedis} or an {@link EmbeddedSentinel}
     * @throws StartFailedException if a port is in use or a file is unusable; nothing is left running
     */
    public RedisDeployment start() {
        if (engine() != NodeEngine.EMBEDDED) {
            return startRedisServers();
        }
        ClassPreloader preloader = StartupClasses.preload();
        try {
            return startEmbedded(preloader);
        } catch (RuntimeException | Error e) {
            preloader.close();
            throw e;
        }
    }

    /**
     * Starts the builder's deployment. The preloader starts first, so that it loads the engine while the calling thread
     * resolves the configuration and starts the runtime.
     */
    static RedisDeployment start(DeploymentBuilder<?> builder) {
        if (builder.engine().resolve() != NodeEngine.EMBEDDED) {
            return builder.spec().start();
        }
        ClassPreloader preloader = StartupClasses.preload();
        try {
            return builder.spec().startEmbedded(preloader);
        } catch (RuntimeException | Error e) {
            preloader.close();
            throw e;
        }
    }

    private RedisDeployment startEmbedded(ClassPreloader preloader) {
        Long seed = launch.seed();
        KeyRing ring = needsCertificates() ? Certificates.generate(config()) : null;
        CertificateCopies copies = config().text(ConfigKey.TLS_CERT_FILE).isEmpty() ? null : new CertificateCopies();
        try {
            LaunchSpec all = launchWithSentinels(true);
            if (ring != null) {
                StartChecks.requireNoCertificateFiles(all);
            }
            LaunchSpec resolved =
                    all.with(ring == null ? this::shareCertificates : config -> Certificates.apply(ring, config));
            if (copies != null) {
                resolved = resolved.with(copies::resolve);
            }
            resolved = MachineAddresses.applyTo(resolved, sentinels);
            if (ring == null && managed == null) { // the links of a managed service have certificates of their own
                StartChecks.checkCertificates(resolved, cluster, shape.replicasPerMaster() > 0);
            }
            return start(
                    resolved,
                    formation(),
                    new RealTimeRuntime(
                                    launch.name(),
                                    seed == null ? RealTimeRuntime.randomSeed() : seed,
                                    launch.eventLoops())
                            .closing(preloader),
                    ring != null ? new Tls(ring) : copies == null ? null : new Tls(config(), copies));
        } catch (RuntimeException | Error e) {
            if (ring != null) {
                ring.delete();
            }
            if (copies != null) {
                copies.delete();
            }
            throw e;
        }
    }

    private RedisDeployment startRedisServers() {
        NodeEngine selectedEngine = engine();
        if (managed != null) {
            throw EngineLimits.embeddedOnly(managed.feature(), selectedEngine);
        }
        RedisServerSpecs.requireSupported(selectedEngine, launch, shape, sentinels != null);
        boolean external = selectedEngine == NodeEngine.EXTERNAL;
        LaunchSpec servers = external
                ? RedisServerSpecs.forExternal(launch, shape, engine)
                : RedisServerSpecs.forProcesses(launch, engine);
        if (external) {
            StartChecks.requirePorts(launch, servers);
        }
        DeploymentLayout formation = external
                ? _ -> {} // external servers keep their topology
                : cluster
                        ? new ProcessClusterFormation(shape, new SeededRandom(RealTimeRuntime.randomSeed()))
                        : formation();
        Long seed = launch.seed();
        return start(
                servers,
                formation,
                new RealTimeRuntime(launch.name(), seed == null ? RealTimeRuntime.randomSeed() : seed),
                null);
    }

    private LaunchSpec launchWithSentinels(boolean realTime) {
        return sentinels == null ? launch : launch.withAdded(sentinels.definitions(realTime));
    }

    /** Gives the user's certificates to the sentinels, unless they have their own. */
    private void shareCertificates(ServerConfig nodeConfig) {
        if (nodeConfig.number(ConfigKey.PORT) == 0
                && nodeConfig.text(ConfigKey.TLS_CERT_FILE).isEmpty()) {
            TlsConfigurer.CERTIFICATE_KEYS.stream()
                    .filter(key -> nodeConfig.text(key).isEmpty())
                    .forEach(key -> nodeConfig.set(key, config().text(key)));
        }
    }

    private boolean needsCertificates() {
        return config().number(ConfigKey.PORT) == 0
                && config().text(ConfigKey.TLS_CERT_FILE).isEmpty();
    }

    /**
     * Starts the deployment in virtual time on the calling thread. See {@link EmbeddedClusterBuilder#startStepped}.
     *
     * @param seed the seed for all randomness
     * @return an {@link EmbeddedCluster}, an {@link EmbeddedRedis} or an {@link EmbeddedSentinel}
     */
    public RedisDeployment startStepped(long seed) {
        boolean hasFixedPort = launch.definitions().getFirst().address().port() != 0;
        return startStepped(seed, hasFixedPort ? VirtualAddresses.TUTORIAL : VirtualAddresses.UNREACHABLE);
    }

    /** Starts the deployment of a simulation's run. {@code Handles} calls it. */
    RedisDeployment startSimulated(long seed, VirtualAddresses addresses) {
        if (requestsTls) {
            throw new IllegalArgumentException("tls() has no effect in virtual time, where nodes accept only plain"
                    + " connections. Remove the call, and test TLS in real time, for example with @RedisCluster");
        } else if (sentinels != null && sentinels.runsScripts()) {
            throw new IllegalArgumentException("runScripts() has no effect in virtual time, which starts no process."
                    + " Remove the call, and test the scripts in real time, for example with @RedisSentinel");
        }
        return startStepped(seed, addresses);
    }

    private RedisDeployment startStepped(long seed, VirtualAddresses addresses) {
        NodeEngine requested = engine.engine();
        if (requested != null && requested != NodeEngine.EMBEDDED) {
            throw EngineLimits.embeddedOnly("virtual time", requested);
        }
        String ofSentinels = sentinels == null ? "" : sentinels.shape().option("announce-ip");
        VirtualAddresses used =
                AnnouncedAddresses.includeLoopback(config(), ofSentinels) ? addresses.onLoopback() : addresses;
        return start(launchWithSentinels(false), formation(), new VirtualTimeRuntime(seed, used), null);
    }

    private RedisDeployment start(
            LaunchSpec resolved, DeploymentLayout formation, NodeRuntime runtime, @Nullable Tls tls) {
        try {
            prepare(resolved, runtime);
            Launcher launcher = Launcher.start(resolved, runtime, formation);
            try {
                MachineAddresses.warnOfMissingListeners(launcher);
                RedisDeployment deployment = newDeployment(launcher, tls);
                deployment.start(managed);
                return deployment;
            } catch (RuntimeException | Error e) {
                launcher.close();
                throw e;
            }
        } catch (IllegalArgumentException e) {
            throw e; // an invalid option that is detected only at the start
        } catch (ExternalServerException e) {
            throw EngineLimits.of(e);
        } catch (RuntimeException e) {
            throw new StartFailedException(launch.name() + " cannot start: " + e.getMessage(), e);
        }
    }

    /** Configures the runtime and runs the checks. Closes the runtime on failure, because no launcher owns it yet. */
    private void prepare(LaunchSpec resolved, NodeRuntime runtime) {
        try {
            resolved.clock().applyTo(runtime.time());
            if (runtime instanceof RealTimeRuntime realTime) {
                StartChecks.warnOfDroppedDirectives(resolved);
                realTime.useLocalHosts(
                        resolved.definitions().getFirst().config().localHosts());
                if (resolved.production()) {
                    realTime.useInProduction();
                    StartChecks.resolveBindNames(resolved, realTime.names());
                }
            }
            if (resolved.definitions().getFirst().kind() != NodeDefinition.Kind.EXTERNAL) {
                StartChecks.checkOwnServers(shape, resolved, sentinels);
            }
        } catch (RuntimeException e) {
            runtime.close();
            resolved.disks().cleanUp();
            throw e;
        }
    }

    private RedisDeployment newDeployment(Launcher launcher, @Nullable Tls tls) {
        if (sentinels != null) {
            return new EmbeddedSentinel(launcher, tls, sentinels);
        }
        return cluster ? new EmbeddedCluster(launcher, tls) : new EmbeddedRedis(launcher, tls, standaloneShape());
    }

    private DeploymentLayout formation() {
        if (sentinels != null) {
            return sentinels.shape();
        }
        if (cluster) {
            return shape;
        }
        return launch.production() ? new ConfiguredRoleLayout(standaloneShape()) : standaloneShape();
    }

    private StandaloneLayout standaloneShape() {
        return new StandaloneLayout(shape.masters(), shape.replicasPerMaster());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof DeploymentSpec that
                && cluster == that.cluster
                && shape.equals(that.shape)
                && launch.equals(that.launch)
                && engine.equals(that.engine)
                && Objects.equals(managed, that.managed)
                && Objects.equals(sentinels, that.sentinels);
    }

    @Override
    public int hashCode() {
        return shape.hashCode() * 31 + launch.hashCode();
    }

    /**
     * Returns the topology, the version unless it is Redis 7.2, the modules and the non-default parameters on one line.
     * Ports, directory, seed and name are omitted, and secrets are masked.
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
                    .append(replicas());
        } else {
            out.append("standalone ").append(masters() == 1 ? "" : "masters=" + masters() + " ");
            out.append("replicas=").append(replicas());
        }
        if (sentinels != null) {
            out.append(' ').append(sentinels);
        }
        if (managed != null) {
            out.append(' ').append(managed);
        }
        out.append(ConfigSummary.of(config()));
        if (launch.initialData() != null) {
            out.append(" initialData=").append(launch.initialData());
        }
        return out.toString();
    }
}
