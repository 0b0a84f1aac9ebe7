package io.clusterjar;

import io.clusterjar.internal.deployment.NodeController;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.ManagedNode;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;

/**
 * A Redis node, sentinel or proxy of a deployment, with methods to inject process, disk and clock faults. The object
 * remains valid across crashes and restarts.
 *
 * <pre>{@code
 * master.crash();
 * cluster.await().fastForward().masterOf("cart:42").isNot(master);
 * master.restart();
 * }</pre>
 *
 * <p>Thread-safe. Accessors return the state at the time of the call.
 *
 * @since 0.1.0
 */
public abstract sealed class ServerNode implements Endpoint permits ClusterNode, SentinelNode, ProxyNode {
    private final RedisDeployment deployment;
    private final Server server;
    private final NodeClock clock;
    private final NodeDisk disk;

    ServerNode(RedisDeployment deployment, Server server) {
        this.deployment = deployment;
        this.server = server;
        this.clock = server.clock();
        this.disk = new NodeDisk(server);
    }

    static ServerNode create(RedisDeployment deployment, Server server) {
        if (server.isRedisNode()) {
            return new ClusterNode(deployment, server);
        }
        return server.isSentinel() ? new SentinelNode(deployment, server) : new ProxyNode(deployment, server);
    }

    Server server() {
        return server;
    }

    ManagedNode managedNode() {
        return server.managedNode();
    }

    NodeController controller() {
        return server.deployment().nodeController();
    }

    @Override
    public RedisDeployment deployment() {
        return deployment;
    }

    /** Returns the name: {@code node-1} and so on for Redis nodes, masters first, or {@code sentinel-1} and so on. */
    @Override
    public String name() {
        return server.name();
    }

    /** Returns the host that clients connect to, by default a loopback address. */
    public String host() {
        server.deployment().onAddressRead();
        return server.clientAddress().host();
    }

    /** Returns the client port. A crash or {@link #restart()} does not change it. */
    public int port() {
        return server.clientAddress().port();
    }

    /** Returns the client address as {@code host:port}. */
    public String address() {
        return server.address();
    }

    /** Returns the client address as a socket address. */
    public InetSocketAddress socketAddress() {
        return new InetSocketAddress(host(), port());
    }

    /** Returns the state of the process, or {@link NodeState#DOWN} if the deployment is closed. */
    public NodeState state() {
        return server.state();
    }

    /**
     * Returns the server version that this node or sentinel runs, or last ran if it is down. A real server is asked
     * for its version, so it must be running.
     *
     * @throws UnsupportedOperationException if this is a proxy
     * @throws IllegalStateException if a real server is down or has a version that {@link ServerVersion} does not list
     */
    public ServerVersion version() {
        return server.version();
    }

    /** Returns whether the node is neither paused nor down. */
    public boolean isRunning() {
        return server.isRunning();
    }

    /** Returns the server behind an argument, and rejects a node of another deployment. */
    static Server requireIn(RedisDeployment deployment, String parameter, ServerNode node) {
        Objects.requireNonNull(node, parameter);
        if (node.deployment != deployment) {
            throw new IllegalArgumentException(parameter + "=" + node + " belongs to another deployment");
        }
        return node.server;
    }

    /**
     * Suspends the process, like {@code SIGSTOP}. It still accepts connections, but does not reply or run timers.
     *
     * @return a fault that resumes the node when closed, as {@link #resume()} does
     * @throws IllegalStateException if the node is not running
     */
    public Fault pause() {
        return controller().pause(server);
    }

    /**
     * Suspends the process like {@link #pause()}, and resumes it after {@code duration} of cluster time.
     *
     * @param duration positive, at most 50 years
     * @throws IllegalStateException if the node is not running
     */
    public Fault pause(Duration duration) {
        Objects.requireNonNull(duration, "duration");
        return controller().pause(server, duration);
    }

    /** Resumes a paused node. Has no effect if the node is not paused. */
    public void resume() {
        controller().resume(server);
    }

    /**
     * Kills the process, like {@code kill -9}. Equivalent to {@code crash(CrashMode.PROCESS)}.
     *
     * <p>Busy connections close in an orderly way. {@code kill -9} resets many of them, but random resets would make
     * tests flaky. To reset a connection, call {@link #pause()}, send a request on it, and crash the node once the
     * request has arrived.
     */
    public Fault crash() {
        return crash(CrashMode.PROCESS);
    }

    /**
     * Kills the process or its machine. All data in memory is lost. Has no effect if the node is down.
     *
     * @return a fault that restarts the node when closed, unless it has already been restarted
     * @throws IllegalStateException if the mode is {@code POWER_LOSS} and the node's files are in a real directory
     */
    public Fault crash(CrashMode mode) {
        return server.crash(Objects.requireNonNull(mode, "mode"));
    }

    /** Shuts the node down cleanly, like {@code SIGTERM}. With save points, it saves first. No effect if it is down. */
    public void stop() {
        controller().stop(server);
    }

    /**
     * Restarts the node on the same ports from the files on its disk. A running node is first shut down cleanly.
     *
     * <p>The node keeps its {@code nodes.conf}. It keeps its data only if that was persisted, for example with AOF,
     * {@code config("save", "3600 1")} or a directory. Unlike Redis, a replica without save points does not keep the
     * snapshot of a full synchronisation, so it is empty if it crashes and restarts without its master. As in Redis, a
     * restarted master reports {@code cluster_state:fail} for a few seconds: use {@code await().clusterOk()}.
     *
     * <p>With {@code key-load-delay} the node replies {@code LOADING} for that many microseconds of cluster time per
     * key, and this method waits for up to 60 seconds. In virtual time, or while the clock is frozen, it returns at
     * once, and the node is loading until the clock has advanced.
     */
    public void restart() {
        server.restart();
    }

    /**
     * Restarts the node or sentinel as another server version, like {@link #restart()} after replacing the executable.
     * Parameters that the builder has set keep their values, and all others get the defaults of the new version. The
     * version lasts until {@link RedisDeployment#reset}.
     *
     * <p>As with any restart, the node keeps only persisted data. Use
     * {@link EmbeddedCluster#rollingUpgrade(ServerVersion)} to upgrade a cluster without persistence or downtime.
     *
     * <p>A restart from the AOF after this call needs a full resync.
     *
     * @throws IllegalArgumentException if the version lacks a configured parameter or value; the node is not stopped
     * @throws StartFailedException if the version cannot read the node's files. The files are unchanged, the node is
     *     down, and {@link #restart()} starts it with its old version
     * @throws EngineLimitException unless the engine is {@link NodeEngine#EMBEDDED}
     * @throws UnsupportedOperationException if this is a proxy
     */
    public void restartAs(ServerVersion version) {
        server.restartAs(Objects.requireNonNull(version, "version"));
    }

    /**
     * Restarts the node or sentinel on a new port with its identity and data, like a Kubernetes pod that gets a new IP
     * address. A running node first saves its data, as with {@code SHUTDOWN SAVE}, and closes its connections. A node
     * that is down starts from its files. {@link #address()} and client views return the new address at once.
     *
     * <p>Peers learn the address only as in Redis. Cluster nodes learn it by gossip. Sentinels discover a moved replica
     * or sentinel, and fail over from a moved master. The replicas of a standalone master keep connecting to its old
     * address until they get {@code REPLICAOF}.
     *
     * <p>Two cluster nodes that move at once find each other only after the node timeout. Under Sentinel, a moved
     * master remains a master that no sentinel knows, and a moved replica's old address is listed as down until
     * {@code SENTINEL RESET}. A managed failover sends {@code REPLICAOF} to the replicas of a moved master.
     *
     * @param oldAddress the behaviour of the address that the node leaves
     * @return a fault that restarts the node at its original address when closed; a node that is down stays down
     * @throws IllegalStateException if the node was removed, or announces a fixed port
     * @throws StartFailedException if the node cannot start; {@link RedisDeployment#healAll} restores its address
     * @throws EngineLimitException unless the engine is {@link NodeEngine#EMBEDDED}
     * @throws UnsupportedOperationException if this is a proxy
     * @since 0.1.0
     */
    public Fault restartAtNewAddress(OldAddress oldAddress) {
        Objects.requireNonNull(oldAddress, "oldAddress");
        return controller().relocations().move(server, oldAddress, false);
    }

    /**
     * Like {@link #restartAtNewAddress(OldAddress)}, but another node restarts at the old address, as when an IP
     * address is reused. The address that the successor leaves refuses connections.
     *
     * @param successor another node or sentinel of this deployment; it also keeps its identity and data
     * @return a fault that restarts both nodes at their original addresses when closed
     * @throws IllegalArgumentException if the successor is this node or belongs to another deployment
     * @since 0.1.0
     */
    public Fault restartAtNewAddress(ServerNode successor) {
        return controller().relocations().move(server, requireIn(deployment, "successor", successor));
    }

    /** Restarts the node with an empty disk. A cluster node gets a new ID and knows no other nodes. */
    public void restartWithoutData() {
        controller().restart(server, true);
    }

    /** Returns the node's disk, for injecting disk faults. */
    public NodeDisk disk() {
        return disk;
    }

    /** Returns the node's clock, for injecting skew and drift. */
    public NodeClock clock() {
        return clock;
    }

    @Override
    public String toString() {
        return server.toString();
    }
}
