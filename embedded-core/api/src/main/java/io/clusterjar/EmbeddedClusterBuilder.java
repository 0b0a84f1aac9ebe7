package io.clusterjar;

import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.port.time.TimeLimits;
import io.clusterjar.internal.launch.ClusterLayout;
import io.clusterjar.internal.managed.ManagedOptions;
import io.clusterjar.internal.reshard.ClusterOperator;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A builder for {@link EmbeddedCluster}. Arguments are validated immediately, and nothing runs before {@link #start()}.
 * This class is not thread-safe.
 *
 * @since 0.1.0
 */
public final class EmbeddedClusterBuilder extends DeploymentBuilder<EmbeddedClusterBuilder> {
    private static final Duration MAX_TIMEOUT = Duration.ofMillis(Long.MAX_VALUE);

    /** The maximum number of nodes in a cluster. */
    public static final int MAX_NODES = ClusterOperator.MAX_NODES;

    private int masters = 3;
    private int replicas;
    /** The number of unformed nodes, or 0 to form a cluster. */
    private int unformed;

    private @Nullable ManagedOptions managed;

    EmbeddedClusterBuilder() {}

    @Override
    EmbeddedClusterBuilder self() {
        return this;
    }

    /**
     * Sets the number of masters. The default is 3. Slots are distributed as by {@code redis-cli --cluster create}.
     *
     * <p>Automatic failover needs at least 3 masters, because a majority of all masters must vote, as in Redis.
     *
     * @param masters 1 to 1000
     */
    public EmbeddedClusterBuilder masters(int masters) {
        this.masters = within("masters", masters, 1, MAX_NODES);
        unformed = 0;
        return this;
    }

    /**
     * Sets the number of replicas of each master. The default is 0.
     *
     * @param replicas 0 or more
     */
    public EmbeddedClusterBuilder replicas(int replicas) {
        this.replicas = within("replicas", replicas, 0, MAX_NODES);
        unformed = 0;
        return this;
    }

    /**
     * Starts nodes in cluster mode without forming a cluster. Each is a master with no slots and no peers. Form the
     * cluster with {@code redis-cli --cluster create}, or with {@code CLUSTER MEET}, {@code ADDSLOTS} and
     * {@code REPLICATE}, and wait with {@link Await#clusterOk}. {@link RedisDeployment#reset} separates the nodes
     * again.
     *
     * <p>Nodes that are added later do not join, even after you have formed the cluster.
     * {@link EmbeddedCluster#addMaster()} returns a node without peers, and {@link EmbeddedCluster#addReplica} times
     * out. To add a node, call {@code addMaster()} and send that node {@code CLUSTER MEET}. For a replica, also send it
     * {@code CLUSTER REPLICATE} once it knows its master.
     *
     * <p>This option excludes {@link #masters} and {@link #replicas}; the last call wins.
     *
     * @param nodes 1 to 1000
     */
    public EmbeddedClusterBuilder unformed(int nodes) {
        unformed = within("unformed", nodes, 1, MAX_NODES);
        return this;
    }

    /**
     * Opens a TCP port for each node's cluster bus, so that {@code redis-server}, {@code valkey-server} or nodes in
     * other JVMs can join. The bus port is the client port plus 10000, or {@code cluster-port} if there is only one
     * node. {@code CLUSTER MEET} works in both directions.
     *
     * <p>By default, the bus uses no ports. Nodes of the same deployment always communicate inside the JVM.
     *
     * <p>External nodes have their own clocks. While one is connected, the {@link ClusterClock} cannot be advanced,
     * accelerated or frozen; shorten {@link #nodeTimeout} instead. Isolating a node also separates it from external
     * nodes, but a fault cannot target an individual external node.
     *
     * <p>With external nodes in the cluster, the API behaves as follows:
     *
     * <ul>
     *   <li><b>{@code isolate(n)}, {@code linksOf(n)}, {@code allLinks()}:</b> Include the links to external nodes.
     *   <li><b>{@code partition(a, b)}, {@code link(a, b)}:</b> Embedded nodes only. Use {@code kill -STOP} or
     *       {@code kill} on an external node.
     *   <li><b>{@code messages(type)}:</b> Includes external traffic, selected by {@code from(n)} or {@code to(n)} of
     *       an embedded node.
     *   <li><b>External replicas:</b> Use the client port, so {@code Plane.CLIENT} faults affect them and
     *       {@code Plane.REPLICATION} faults do not.
     *   <li><b>{@code masterOf(key)}, {@code client()}:</b> Embedded nodes only. Other clients follow redirects to
     *       external nodes.
     *   <li><b>{@code exportData(..)}:</b> Throws if an external node owns slots or is the target of a migration.
     *   <li><b>{@code lostWrites()}:</b> Incomplete if an external node owns slots, or may have replicated a write that
     *       is otherwise lost.
     *   <li><b>{@code await().replicated()}, {@code isReplicated()}:</b> Include external replicas of embedded masters,
     *       unless they are suspected; skip replicas of external masters.
     *   <li><b>Other waits and assertions, {@code reset()}, {@code initialData(..)}:</b> Check or change embedded nodes
     *       only.
     * </ul>
     */
    public EmbeddedClusterBuilder openBus() {
        enableOpenBus();
        return this;
    }

    /**
     * Sets {@code cluster-node-timeout}, after which an unresponsive node is suspected. The default is 15 seconds, as
     * in Redis. A test can shorten it or advance the clock.
     *
     * @param timeout at least 1 ms; a value too large to express in milliseconds means no timeout
     */
    public EmbeddedClusterBuilder nodeTimeout(Duration timeout) {
        Duration capped = Objects.requireNonNull(timeout, "timeout").compareTo(MAX_TIMEOUT) > 0 ? MAX_TIMEOUT : timeout;
        if (capped.compareTo(Duration.ofMillis(1)) < 0) {
            throw new IllegalArgumentException("nodeTimeout=" + Durations.format(timeout) + " must be at least 1ms");
        }
        return config("cluster-node-timeout", Long.toString(capped.toMillis()));
    }

    /**
     * Opens a {@linkplain RedisDeployment#stableEndpoints configuration endpoint}, which leads to each available
     * node in turn. Injected clients and Spring use it as their only seed address. It requires engine {@code EMBEDDED}.
     *
     * @param lag the cluster time after which the endpoint follows a change, like a DNS TTL; zero to 50 years
     * @since 0.1.0
     */
    public EmbeddedClusterBuilder stableEndpoints(Duration lag) {
        managed = new ManagedOptions(
                TimeLimits.check("lag", Objects.requireNonNull(lag, "lag")), null, OldConnections.KEEP);
        return this;
    }

    @Override
    public DeploymentSpec spec() {
        ClusterLayout shape = unformed == 0 ? shape(masters, replicas) : new ClusterLayout(unformed, 0, false);
        return new DeploymentSpec(true, shape, launchSpec(shape, true), null, engine(), managed, requestsTls());
    }

    static ClusterLayout shape(int masters, int replicas) {
        within("masters", masters, 1, MAX_NODES);
        within("replicas", replicas, 0, MAX_NODES);
        long nodes = (long) masters * (1 + replicas);
        if (nodes > MAX_NODES) {
            throw new IllegalArgumentException("masters=" + masters + " with replicas=" + replicas + " each makes "
                    + nodes + " nodes; at most " + MAX_NODES + " are possible");
        }
        return new ClusterLayout(masters, replicas);
    }

    /**
     * Starts the nodes and forms the cluster, unless it is {@link #unformed}. On return, every slot accepts writes and
     * every replica is in sync.
     *
     * @throws StartFailedException if a port is in use or a file is unusable; nothing is left running
     */
    @Override
    public EmbeddedCluster start() {
        return (EmbeddedCluster) DeploymentSpec.start(this);
    }

    /**
     * Starts the deployment in virtual time on the calling thread, without sockets or threads. Time passes only while
     * the caller waits or advances the clock. The run is deterministic: the same seed and calls produce the same
     * results. Ports exist only in the virtual network. Use the deployment from one thread.
     *
     * @param seed the seed for all randomness; it overrides {@link #seed}
     */
    @Override
    public EmbeddedCluster startStepped(long seed) {
        return (EmbeddedCluster) spec().startStepped(seed);
    }
}
