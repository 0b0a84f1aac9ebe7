package io.clusterjar;

import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.internal.deployment.ClusterTopology;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.DeploymentTopology;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.InProcessConnections.Login;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.managed.ControlPlane;
import io.clusterjar.internal.reshard.ClusterOperator;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A Redis cluster in this JVM. Ordinary clients connect over TCP, while the test controls the network, the clock
 * and node failures.
 *
 * <pre>{@code
 * try (var cluster = EmbeddedCluster.builder().masters(3).replicas(1).start()) {
 *     ClusterNode old = cluster.masterOf("cart:42");
 *     try (Fault cut = cluster.network().isolate(old)) {
 *         cluster.clock().advance(Duration.ofSeconds(20));
 *         cluster.await().masterOf("cart:42").isNot(old);
 *     }
 *     cluster.await().converged();
 * }
 * }</pre>
 *
 * <p>See {@link RedisDeployment} for thread safety.
 *
 * @since 0.1.0
 */
public final class EmbeddedCluster extends RedisDeployment {
    volatile @Nullable RollingUpgrade latestUpgrade;

    EmbeddedCluster(Launcher launcher, @Nullable Tls tls) {
        super(
                new Deployment(launcher, new Function<>() {
                    @Override
                    public DeploymentTopology apply(Deployment deployment) {
                        return new ClusterTopology(deployment);
                    }
                }),
                tls);
    }

    /** Returns a new builder. The default is three masters without replicas. */
    public static EmbeddedClusterBuilder builder() {
        return new EmbeddedClusterBuilder();
    }

    /** Returns the endpoint that leads to each node in turn. Needs {@link EmbeddedClusterBuilder#stableEndpoints}. */
    public StableEndpoint configurationEndpoint() {
        return stableEndpoint(ControlPlane.CONFIGURATION);
    }

    /**
     * Returns the master of the key's slot. This is the running node that claims the slot, or the one with the highest
     * epoch if several do. If no running node claims it, this is the owner according to the other nodes.
     *
     * @throws IllegalStateException if the slot is unassigned or belongs to a node outside this deployment
     */
    public ClusterNode masterOf(String key) {
        return masterOfSlot(slotOf(key));
    }

    /**
     * Returns the master of a slot, like {@link #masterOf}.
     *
     * @param slot 0 to 16383
     */
    public ClusterNode masterOfSlot(int slot) {
        return nodeHandle(internal().masterOfSlot(slot));
    }

    /**
     * Returns the first running replica of the key's master.
     *
     * @throws IllegalStateException if the master has no running replica
     */
    public ClusterNode replicaOf(String key) {
        ClusterNode master = masterOf(key);
        List<ClusterNode> replicas = replicasOf(master);
        if (replicas.isEmpty()) {
            throw new ClusterjarException(master + " has no running replica. Restart one, or configure replicas = 1\n"
                    + internal().summary());
        }
        return replicas.getFirst();
    }

    /** Returns the hash slot of a key, 0 to 16383. Hash tags are honoured. */
    public static int slotOf(String key) {
        return ClusterTopology.slotOf(Objects.requireNonNull(key, "key"));
    }

    /** Returns a new in-process client that follows redirects. The caller must close it. */
    public LocalClient client() {
        return new LocalClient(this, null, null);
    }

    /**
     * Returns a new in-process client that follows redirects and authenticates as an ACL user. If the password is
     * wrong, the first command throws {@link RedisErrorException}. The caller must close the client.
     */
    public LocalClient client(String user, String password) {
        return new LocalClient(this, null, new Login(user, password));
    }

    /**
     * Prepares the migration of a number of slots, as in {@code reshard(1000).from(a).to(b)}. The migration starts with
     * {@link Reshard#to(ClusterNode)}.
     *
     * @param slots the number of slots, 1 to 16384
     */
    public Reshard reshard(int slots) {
        if (slots < 1 || slots > Slots.COUNT) {
            throw new IllegalArgumentException("slots=" + slots + " is not within 1 to " + Slots.COUNT);
        }
        internal().requireEmbedded("reshard(..)");
        return Reshard.of(this, slots);
    }

    /** Prepares the migration of the key's slot. */
    public Reshard reshard(String key) {
        Objects.requireNonNull(key, "key");
        internal().requireEmbedded("reshard(..)");
        return Reshard.of(this, List.of(slotOf(key)));
    }

    /** Prepares the migration of the given slots from their current owners. */
    public Reshard reshard(SlotRange first, SlotRange... others) {
        Objects.requireNonNull(others, "others");
        Objects.requireNonNull(first, "first");
        SlotSet slots = new SlotSet();
        slots.set(first.first(), first.last());
        for (SlotRange range : others) {
            slots.set(range.first(), range.last());
        }
        List<Integer> all = new ArrayList<>(slots.count());
        slots.forEach(all::add);
        internal().requireEmbedded("reshard(..)");
        return Reshard.of(this, all);
    }

    /**
     * Distributes the slots evenly over all running masters, including empty ones, with as few migrations as possible.
     * In real time, and while no fault is active, up to 128 slots migrate at once.
     *
     * <p>If a node goes down, those slots stay open until you repeat the call.
     *
     * @return the final progress
     * @throws IllegalStateException in the same cases as {@link Reshard#to(ClusterNode)}
     */
    public ReshardProgress rebalance() {
        return operator("rebalance()").rebalance();
    }

    /**
     * Distributes the slots over all running masters in proportion to their weights.
     *
     * @param weights a weight of 0 or more per master; the default is 1, and 0 removes all slots from a master
     * @param listener a progress listener, called on the calling thread after each slot
     */
    public ReshardProgress rebalance(Map<ClusterNode, Double> weights, Consumer<ReshardProgress> listener) {
        Objects.requireNonNull(weights, "weights");
        Objects.requireNonNull(listener, "listener");
        Map<Server, Double> byServer = new LinkedHashMap<>();
        weights.forEach((node, weight) ->
                byServer.put(Objects.requireNonNull(node, "weights").server(), weight));
        return operator("rebalance()").rebalance(byServer, listener);
    }

    /**
     * Adds a master without slots and waits until all running nodes know it. Use {@link #rebalance()} to assign slots.
     * The node gets the first node's configuration and the next name. If the nodes have
     * {@linkplain DeploymentBuilder#port consecutive ports}, it gets the next one unless that is in use, and otherwise
     * a free port.
     *
     * <p>{@link #reset()} removes the node. Reopening a {@linkplain DeploymentBuilder#directory directory} restores it,
     * on a free port.
     *
     * <p>An added master runs the version of the first node, and an added replica that of its master.
     *
     * <p>In a cluster that was started {@linkplain EmbeddedClusterBuilder#unformed unformed}, the node does not join.
     *
     * @throws StartFailedException if the node cannot start
     * @throws IllegalStateException if no node is running
     */
    public ClusterNode addMaster() {
        return nodeHandle(operator("addMaster()").add(null));
    }

    /**
     * Adds a replica and waits until it is in sync. Otherwise like {@link #addMaster()}.
     *
     * @param master a running master
     * @throws IllegalArgumentException if {@code master} is a replica
     * @throws IllegalStateException if {@code master} is not running, or if the clock is frozen
     */
    public ClusterNode addReplica(ClusterNode master) {
        Server server = ClusterNode.requireIn(this, "master", master);
        return nodeHandle(operator("addReplica(..)").add(server));
    }

    /**
     * Removes a node from the cluster. Its slots and keys migrate to the other masters, and its replicas move to the
     * masters with the fewest replicas. The other nodes forget it, it is stopped, and its files are deleted.
     * {@link #reset()} restores the initial nodes. If the node is a replica and has a replica of its own that is down
     * or paused, send that one {@code CLUSTER REPLICATE} once it runs again.
     *
     * @throws IllegalArgumentException if the node is the last master
     * @throws IllegalStateException if the node is down and still owns or imports slots; wait for the failover first
     */
    public void removeNode(ClusterNode node) {
        Server server = ClusterNode.requireIn(this, "node", node);
        operator("removeNode(..)").remove(server);
    }

    /**
     * Moves all nodes to another version while clients keep running, and without losing an acknowledged write. It
     * restarts the replicas one at a time, promotes one per shard with {@code CLUSTER FAILOVER}, and then restarts the
     * former masters, which remain replicas. In a simulation, call it from a simulated thread.
     *
     * @throws IllegalStateException if a node is not running, a master has no replica, slots are migrating, the clock
     *     is frozen, or a step times out. Also if the version cannot read a node's files or replicate from its master;
     *     that node then runs its old version again. Repeating the call resumes the upgrade
     * @throws IllegalArgumentException if the version lacks a configured parameter or value
     */
    public void rollingUpgrade(ServerVersion version) {
        rollingUpgrade(version, UpgradeStep.REPLICAS_UPGRADED).close();
    }

    /** Starts a {@link #rollingUpgrade(ServerVersion)} and holds it at {@code step}. Closing the result completes it. */
    public RollingUpgrade rollingUpgrade(ServerVersion version, UpgradeStep step) {
        Objects.requireNonNull(version, "version");
        Objects.requireNonNull(step, "step");
        internal().checkOpen();
        internal().requireEmbedded("rollingUpgrade(..)");
        return RollingUpgrade.start(this, version, step);
    }

    private ClusterOperator operator(String operation) {
        internal().requireEmbedded(operation);
        return new ClusterOperator(internal());
    }
}
