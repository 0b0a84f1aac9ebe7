package io.clusterjar;

import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.ManagedService;
import io.clusterjar.internal.deployment.StandaloneTopology;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.StandaloneLayout;
import io.clusterjar.internal.managed.ControlPlane;
import org.jspecify.annotations.Nullable;

/**
 * A standalone Redis server in this JVM, with 16 databases and optional replicas. It supports the same faults as a
 * cluster.
 *
 * <pre>{@code
 * try (var redis = EmbeddedRedis.builder().replicas(1).start()) {
 *     new Jedis("127.0.0.1", redis.port()).set("a", "b");
 * }
 * }</pre>
 *
 * <p>See {@link RedisDeployment} for thread safety.
 *
 * @since 0.1.0
 */
public final class EmbeddedRedis extends RedisDeployment {

    EmbeddedRedis(Launcher launcher, @Nullable Tls tls, StandaloneLayout shape) {
        super(new Deployment(launcher, deployment -> new StandaloneTopology(deployment, shape)), tls);
    }

    /** Returns a new builder. The default is one master without replicas. */
    public static EmbeddedRedisBuilder builder() {
        return new EmbeddedRedisBuilder();
    }

    /**
     * Returns the node that started as the master, even if its role has changed since. This is the first node, unless a
     * reopened {@linkplain EmbeddedRedisBuilder#directory directory} records a failover.
     */
    public ClusterNode initialMaster() {
        return nodeHandle(internal().topology().initialMaster());
    }

    /** Returns the port of the {@linkplain #initialMaster initial master}. */
    public int port() {
        return initialMaster().port();
    }

    /** Returns a new in-process client of the initial master. The caller must close it. */
    public LocalClient client() {
        return initialMaster().client();
    }

    /**
     * Returns a new in-process client of the initial master that authenticates as an ACL user. If the password is
     * wrong, the first command throws {@link RedisErrorException}. The caller must close the client.
     */
    public LocalClient client(String user, String password) {
        return initialMaster().client(user, password);
    }

    /**
     * Returns the endpoint that leads to the master.
     *
     * @throws ClusterjarException if the builder did not enable {@link EmbeddedRedisBuilder#stableEndpoints}
     * @since 0.1.0
     */
    public StableEndpoint primaryEndpoint() {
        return stableEndpoint(ControlPlane.PRIMARY);
    }

    /**
     * Returns the endpoint that leads to each available replica in turn, or to the master if there is none.
     *
     * @throws ClusterjarException if the builder did not enable {@link EmbeddedRedisBuilder#stableEndpoints}
     * @since 0.1.0
     */
    public StableEndpoint readerEndpoint() {
        return stableEndpoint(ControlPlane.READER);
    }

    /**
     * Returns whether the builder enabled {@link EmbeddedRedisBuilder#managedFailover}.
     *
     * @since 0.1.0
     */
    public boolean hasManagedFailover() {
        ControlPlane control = internal().controlPlane();
        return control != null && control.managesFailover();
    }

    /**
     * Runs a planned failover to the replica with the most data. The master pauses writes until the replica has caught
     * up, so none are lost, and then becomes a replica. By default {@linkplain OldConnections its clients} stay
     * connected. The endpoints follow after their lag.
     *
     * @return the new master
     * @throws ClusterjarException if the builder did not enable {@link EmbeddedRedisBuilder#managedFailover}, the master
     *     or all replicas are unavailable, or the replica does not catch up within 10 seconds of cluster time
     * @since 0.1.0
     */
    public ClusterNode failover() {
        return nodeHandle(ManagedService.failover(internal(), null));
    }

    /**
     * Runs a planned failover to the given replica, like {@link #failover()}.
     *
     * @return {@code replica}
     * @since 0.1.0
     */
    public ClusterNode failover(ClusterNode replica) {
        return nodeHandle(ManagedService.failover(internal(), ClusterNode.requireIn(this, "replica", replica)));
    }
}
