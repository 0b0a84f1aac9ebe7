package io.clusterjar;

import io.clusterjar.launch.ClusterShape;
import java.time.Duration;
import java.util.Objects;

/**
 * Says what cluster to start. Values are checked as they are given; nothing is started before {@link #start()}.
 *
 * <p>Not for use by several threads.
 *
 * @since 0.1.0
 */
public final class EmbeddedClusterBuilder extends DeploymentBuilder<EmbeddedClusterBuilder> {
    private static final Duration NEVER = Duration.ofMillis(Long.MAX_VALUE);

    /** Most nodes of a cluster. */
    public static final int MAX_NODES = 1000;

    private int masters = 3;
    private int replicasPerMaster;
    /** How many nodes that are not joined; 0 for a cluster. */
    private int unformed;

    EmbeddedClusterBuilder() {}

    @Override
    EmbeddedClusterBuilder self() {
        return this;
    }

    /**
     * How many masters; the 16384 slots are spread over them as {@code redis-cli --cluster create} does. 3 by default.
     *
     * <p>With 1 or 2 masters the cluster serves, but as in Redis nobody can be voted in when one fails: an election
     * needs the votes of more than half of the masters, and of the living. For fail-overs take 3 or more.
     *
     * @param masters 1 or more
     */
    public EmbeddedClusterBuilder masters(int masters) {
        checkMasters(masters);
        this.masters = masters;
        unformed = 0;
        return this;
    }

    /**
     * Sets the number of replicas of each master. The default is 0.
     *
     * @param replicas 0 or more
     */
    public EmbeddedClusterBuilder replicas(int replicas) {
        checkReplicas(replicas);
        replicasPerMaster = replicas;
        unformed = 0;
        return this;
    }

    /**
     * Same as {@link #replicas}.
     *
     * @deprecated Use {@link #replicas}.
     */
    @Deprecated(since = "0.1.0")
    public EmbeddedClusterBuilder replicasPerMaster(int replicas) {
        return replicas(replicas);
    }

    /**
     * Starts nodes that are not a cluster yet, as {@code redis-server} does in empty directories with
     * {@code cluster-enabled yes}: each is a master that knows nobody and owns no slot. {@code redis-cli --cluster
     * create}, or {@code CLUSTER MEET}, {@code ADDSLOTS} and {@code REPLICATE}, make what you want of them, and
     * {@link Await#clusterOk} waits for it. {@link RedisDeployment#reset} takes them apart again.
     *
     * <p>It takes the place of {@link #masters} and {@link #replicasPerMaster}; the last of these calls counts.
     *
     * @param nodes 1 to 1000
     */
    public EmbeddedClusterBuilder unformed(int nodes) {
        if (nodes < 1 || nodes > MAX_NODES) {
            throw new IllegalArgumentException("unformed=" + nodes + " is not within 1 to " + MAX_NODES);
        }
        unformed = nodes;
        return this;
    }

    /**
     * Lets nodes of other processes join: {@code redis-server}, {@code valkey-server}, or clusters like this one in
     * other JVMs. Each node's cluster bus then has a port of the machine, 10000 above the node's own, or where
     * {@code cluster-port} says if there is one node only, and {@code CLUSTER MEET} works in both directions.
     *
     * <p>Without it the bus stays within the JVM, which costs no port, and nobody can disturb a test. Nodes of this
     * cluster talk within the JVM in any case.
     *
     * <p>Who joins has a clock of his own. So as long as somebody from outside is connected, {@link ClusterClock}
     * refuses to be advanced, sped up or frozen; shorten {@link #nodeTimeout} instead. Faults of the network that cut a
     * node off from everybody cut it off from those outside too; single nodes outside have no name here.
     */
    public EmbeddedClusterBuilder openBus() {
        openBusOfNodes();
        return this;
    }

    /**
     * After how long without an answer a node is suspected: {@code cluster-node-timeout}. 15 s by default, as in Redis;
     * a test either shortens it or lets the cluster's clock run ahead.
     *
     * @param timeout 1 ms or more; a {@code Duration} that is too long for milliseconds stands for never
     */
    public EmbeddedClusterBuilder nodeTimeout(Duration timeout) {
        Duration known = Objects.requireNonNull(timeout, "timeout").compareTo(NEVER) > 0 ? NEVER : timeout;
        if (known.compareTo(Duration.ofMillis(1)) < 0) {
            throw new IllegalArgumentException("nodeTimeout=" + timeout + " is not 1 ms or more");
        }
        return config("cluster-node-timeout", Long.toString(known.toMillis()));
    }

    @Override
    public DeploymentSpec spec() {
        ClusterShape shape = unformed == 0 ? shape(masters, replicasPerMaster) : new ClusterShape(unformed, 0, false);
        return new DeploymentSpec(true, shape, launch(shape.nodes(), true), null, engine());
    }

    static ClusterShape shape(int masters, int replicas) {
        checkMasters(masters);
        checkReplicas(replicas);
        long nodes = (long) masters * (1 + replicas);
        if (nodes > MAX_NODES) {
            throw new IllegalArgumentException("masters=" + masters + " with replicas=" + replicas + " each makes "
                    + nodes + " nodes; at most " + MAX_NODES + " are possible");
        }
        return new ClusterShape(masters, replicas);
    }

    private static void checkMasters(int masters) {
        if (masters < 1 || masters > MAX_NODES) {
            throw new IllegalArgumentException("masters=" + masters + " is not within 1 to " + MAX_NODES);
        }
    }

    private static void checkReplicas(int replicas) {
        if (replicas < 0 || replicas > MAX_NODES) {
            throw new IllegalArgumentException("replicasPerMaster=" + replicas + " is not within 0 to " + MAX_NODES);
        }
    }

    /**
     * Starts the nodes and forms the cluster, unless they are to be {@link #unformed}. When this returns, clients can
     * write to every slot, and every replica is in sync with its master.
     *
     * @throws StartFailedException when a port that was asked for is taken, or a file cannot be used; everything
     *     already started is stopped
     */
    public EmbeddedCluster start() {
        return (EmbeddedCluster) spec().start();
    }

    /**
     * The same cluster in virtual time on the caller's thread: no ports, no threads, and nothing happens but while the
     * caller waits for something or advances the clock. The same seed and the same calls give the same run, to the
     * byte. Ports that were chosen are addresses in the virtual network only. One thread uses it.
     *
     * @param seed where all chance comes from; {@link #seed} has no say here
     */
    public EmbeddedCluster startStepped(long seed) {
        return (EmbeddedCluster) spec().startStepped(seed);
    }
}
