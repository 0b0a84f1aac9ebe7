package io.clusterjar;

import io.clusterjar.internal.deployment.ClusterTopology;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.InProcessConnections.Login;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A Redis node of a cluster, Sentinel or standalone deployment. This class exposes the node's state and runs commands
 * on it. The methods that inject faults are inherited from {@link ServerNode}.
 *
 * <p>As in Redis, a cluster replica that is down, cut off or behind a slow link during a failover goes on replicating
 * from the old master if it receives that node's ping first. Valkey follows the new master. Such a replica is in sync,
 * but redirects reads, cannot be elected, and does not count for {@code WAIT} or {@code min-replicas-to-write}. The
 * cluster can then migrate a spare replica of another shard, which can leave that shard with too few. The replica stays
 * with the old master across restarts, until a slot changes its owner, a cleanup runs between tests, or it gets
 * {@code CLUSTER REPLICATE}.
 *
 * @since 0.1.0
 */
public final class ClusterNode extends ServerNode {
    ClusterNode(RedisDeployment deployment, Server server) {
        super(deployment, server);
    }

    /** Returns the zero-based index in {@link RedisDeployment#nodes()}, or -1 if the node was removed. */
    public int index() {
        return server().deployment().nodes().indexOf(server());
    }

    /**
     * Returns the node ID, 40 hexadecimal digits, or the run ID without cluster mode. The ID changes when the node
     * restarts without data.
     */
    public String id() {
        return server().id();
    }

    /** Returns the role that the node reports, or its last role if it is down. */
    public NodeRole role() {
        return isMaster() ? NodeRole.MASTER : NodeRole.REPLICA;
    }

    /** Returns whether {@link #role()} is {@link NodeRole#MASTER}. */
    public boolean isMaster() {
        return server().isMaster();
    }

    /** Returns the node's master, or empty if it is not a replica of a node of this deployment. */
    public Optional<ClusterNode> master() {
        return server().master().map(deployment()::nodeHandle);
    }

    /** Returns whether it is a replica of {@code master} and its replication link is up. False while it is down. */
    public boolean isLinkedTo(ClusterNode master) {
        return server().isLinkedTo(requireIn(deployment(), "master", master));
    }

    /** Returns the replication offset in bytes, or -1 for a real server that does not respond. */
    public long replicationOffset() {
        return server().replicationOffset();
    }

    /**
     * Returns {@code master_replid}: 40 hexadecimal digits, or an empty string if the node is down. Two nodes with the
     * same ID and {@linkplain #replicationOffset offset} hold the same data. A promoted replica gets a new ID.
     */
    public String replicationId() {
        return server().replicationId();
    }

    /** Returns the number of keys in all databases. */
    public long keyCount() {
        return server().keyCount();
    }

    /** Returns the node's {@code configEpoch}, its master's if it is a replica, or 0 without cluster mode. */
    public long configEpoch() {
        return server().configEpoch();
    }

    /** Returns the highest epoch that the node has seen, or 0 without cluster mode. */
    public long currentEpoch() {
        return server().status().currentEpoch();
    }

    /** Returns the slots that the node claims, in ascending order. */
    public List<SlotRange> slots() {
        return server().slots();
    }

    /**
     * Returns whether the node is running and claims a slot.
     *
     * @param slot 0 to 16383
     */
    public boolean owns(int slot) {
        ClusterTopology.checkSlot(slot);
        return server().owns(slot);
    }

    /** Returns whether it reports {@code cluster_state:ok}: true without cluster mode, false while down or loading. */
    public boolean isClusterOk() {
        return server().isClusterOk();
    }

    /** Returns whether this node marks {@code other} as {@code FAIL}. */
    public boolean seesFailed(ClusterNode other) {
        return server().seesFailed(requireIn(deployment(), "other", other));
    }

    /** Returns whether this node marks {@code other} as {@code PFAIL} or {@code FAIL}. */
    public boolean suspects(ClusterNode other) {
        return server().suspects(requireIn(deployment(), "other", other));
    }

    /**
     * Makes the node load its data set, and keeps it in the {@code LOADING} state until the fault is closed. The node
     * is loading when this method returns. The hold also applies to later restarts and full synchronisations.
     *
     * <pre>{@code
     * try (Fault loading = replica.holdLoading(LoadCause.FULL_SYNC)) {
     *     assertThrows(RedisErrorException.class, () -> replica.execute("DBSIZE"));
     * }
     * }</pre>
     *
     * @param cause the event that starts the load
     * @return a fault that finishes the load when closed
     * @throws IllegalStateException if the node was removed, or if the cause is {@code FULL_SYNC} and it is not a
     *     running replica
     * @throws AwaitTimeoutException if the master's snapshot does not arrive within {@link Await#DEFAULT_DEADLINE}
     * @throws EngineLimitException unless the engine is {@link NodeEngine#EMBEDDED}
     * @since 0.1.0
     */
    public Fault holdLoading(LoadCause cause) {
        Objects.requireNonNull(cause, "cause");
        return controller().loadingHolds().hold(server(), cause);
    }

    /**
     * Returns the node's state at one moment. This is cheaper than calling several accessors, and also lists the nodes
     * that it suspects and the slots that it is migrating.
     *
     * @since 0.1.0
     */
    public NodeSnapshot snapshot() {
        return deployment().internal().queryEvenIfClosed(() -> new NodeSnapshot(this));
    }

    /**
     * Runs a command directly on this node. Network faults do not apply, and redirects are not followed.
     *
     * <p>As for a client, a replica rejects writes, and keys of other nodes are rejected with {@code MOVED}. Unlike a
     * client, the caller needs no password and no {@code READONLY}, and {@code DEBUG} is always allowed. Blocking
     * commands return immediately, as in a transaction. Commands that change the connection state, such as
     * {@code MULTI} and {@code SUBSCRIBE}, are rejected: use {@link #client()}. The call waits for a running script
     * and, with {@code appendfsync always}, for the fsync.
     *
     * @param words the command name and its arguments
     * @return a {@code String}, {@code Long}, {@code Double}, {@code Boolean}, {@code List}, {@code Map}, {@code Set}
     *     or null
     * @throws RedisErrorException if the node replies with an error
     * @throws IllegalStateException if the node is not running
     */
    public @Nullable Object execute(String... words) {
        return server().execute(words);
    }

    /** Creates an in-process client for this node. It does not follow redirects. The caller must close it. */
    public LocalClient client() {
        return new LocalClient(deployment(), this, null);
    }

    /**
     * Creates an in-process client for this node that authenticates as an ACL user. If the password is wrong, the first
     * command throws {@link RedisErrorException}. The caller must close the client.
     */
    public LocalClient client(String user, String password) {
        return new LocalClient(deployment(), this, new Login(user, password));
    }
}
