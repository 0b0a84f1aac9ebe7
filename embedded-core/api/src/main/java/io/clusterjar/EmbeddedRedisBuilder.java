package io.clusterjar;

import io.clusterjar.engine.port.time.TimeLimits;
import io.clusterjar.internal.launch.ClusterLayout;
import io.clusterjar.internal.managed.ManagedOptions;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A builder for {@link EmbeddedRedis}. This class is not thread-safe.
 *
 * @since 0.1.0
 */
public final class EmbeddedRedisBuilder extends DeploymentBuilder<EmbeddedRedisBuilder> {
    private static final int MAX_MASTERS = 1000;
    private static final int MAX_REPLICAS = 999;

    private int masters = 1;
    private int replicas;
    private @Nullable Duration endpointLag;
    private @Nullable Duration detectionTime;
    private OldConnections oldConnections = OldConnections.KEEP;

    EmbeddedRedisBuilder() {}

    @Override
    EmbeddedRedisBuilder self() {
        return this;
    }

    /**
     * Sets the number of independent masters, for example as shards behind a {@link Twemproxy}. The default is 1. The
     * masters are the first nodes, followed by the replicas of each master in turn.
     *
     * @param masters 1 to 1000
     */
    public EmbeddedRedisBuilder masters(int masters) {
        this.masters = within("masters", masters, 1, MAX_MASTERS);
        return this;
    }

    /**
     * Sets the number of replicas of each master. The default is 0.
     *
     * @param replicas 0 to 999
     */
    public EmbeddedRedisBuilder replicas(int replicas) {
        this.replicas = within("replicas", replicas, 0, MAX_REPLICAS);
        return this;
    }

    /**
     * Opens a {@linkplain EmbeddedRedis#primaryEndpoint primary} and a {@linkplain EmbeddedRedis#readerEndpoint reader
     * endpoint}. Injected clients and Spring connect to the primary endpoint. This requires one master and engine
     * {@code EMBEDDED}.
     *
     * @param lag the cluster time after which an endpoint follows a change, like a DNS TTL; zero to 50 years
     * @since 0.1.0
     */
    public EmbeddedRedisBuilder stableEndpoints(Duration lag) {
        endpointLag = TimeLimits.check("lag", Objects.requireNonNull(lag, "lag"));
        return this;
    }

    /**
     * Promotes a replica when the master is down, paused or isolated, as a managed service does, and enables
     * {@link EmbeddedRedis#failover()}. The old master becomes a replica when it returns, and loses the writes that it
     * had not replicated. This implies {@link #stableEndpoints}, by default without lag. Connections to the old master
     * {@linkplain OldConnections#KEEP stay open}.
     *
     * <p>The available replica with the highest offset is promoted, unless its {@code replica-priority} is 0.
     *
     * @param detectionTime the cluster time for which the master must be unavailable; zero to 50 years
     * @since 0.1.0
     */
    public EmbeddedRedisBuilder managedFailover(Duration detectionTime) {
        return managedFailover(detectionTime, OldConnections.KEEP);
    }

    /**
     * Enables {@link #managedFailover(Duration)}, and sets what happens to the connections to a replaced master.
     *
     * @since 0.1.0
     */
    public EmbeddedRedisBuilder managedFailover(Duration detectionTime, OldConnections oldConnections) {
        this.oldConnections = Objects.requireNonNull(oldConnections, "oldConnections");
        this.detectionTime = TimeLimits.check("detectionTime", Objects.requireNonNull(detectionTime, "detectionTime"));
        return this;
    }

    @Override
    public DeploymentSpec spec() {
        ManagedOptions managed = ManagedOptions.of(endpointLag, detectionTime, oldConnections);
        if (managed != null && masters > 1) {
            throw new IllegalArgumentException(
                    "masters=" + masters + ": " + managed.feature() + " requires one master");
        }
        if (detectionTime != null && replicas == 0) {
            throw new IllegalArgumentException("replicas=0: managedFailover(..) requires a replica to promote");
        }
        ClusterLayout shape = EmbeddedClusterBuilder.shape(masters, replicas);
        return new DeploymentSpec(false, shape, launchSpec(shape, false), null, engine(), managed, requestsTls());
    }

    /**
     * Starts the nodes. On return, the masters accept writes and every replica is in sync.
     *
     * @throws StartFailedException if a port is in use or a file is unusable; nothing is left running
     */
    @Override
    public EmbeddedRedis start() {
        return (EmbeddedRedis) DeploymentSpec.start(this);
    }

    /**
     * Starts the deployment in virtual time on the calling thread, without sockets or threads. Time passes only while
     * the caller waits or advances the clock. The run is deterministic: the same seed and calls produce the same
     * results. Ports exist only in the virtual network. Use the deployment from one thread.
     *
     * @param seed the seed for all randomness; it overrides {@link #seed}
     */
    @Override
    public EmbeddedRedis startStepped(long seed) {
        return (EmbeddedRedis) spec().startStepped(seed);
    }
}
