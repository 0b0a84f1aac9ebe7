package io.clusterjar;

import io.clusterjar.launch.Member;
import io.clusterjar.node.NodeFacts;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A Redis node of a deployment: how it stands among the others, and commands for it. What a test does to it is the same
 * for all servers and stands in {@link ServerNode}.
 *
 * @since 0.1.0
 */
public final class ClusterNode extends ServerNode {
    ClusterNode(RedisDeployment deployment, Member member) {
        super(deployment, member);
    }

    // ---- who it is

    /** Its place among {@link RedisDeployment#nodes()}, from 0; -1 when it was removed. */
    public int index() {
        return deployment().nodes().indexOf(this);
    }

    /**
     * Its node id, 40 hexadecimal digits; in a standalone deployment its run id. It changes when it restarts without
     * data.
     */
    public String id() {
        return facts().id();
    }

    // ---- how it stands

    /** What it holds itself for; of a node that is down, what it was last. */
    public NodeRole role() {
        return facts().master() ? NodeRole.MASTER : NodeRole.REPLICA;
    }

    /** Whether it holds itself for a master. */
    public boolean isMaster() {
        return role() == NodeRole.MASTER;
    }

    /** The master that it follows, if it is a replica of a node of this deployment. */
    public Optional<ClusterNode> master() {
        return facts().masterAddress().flatMap(deployment()::nodeAt);
    }

    /** Returns whether it is a replica of {@code master} and its replication link is up. False while it is down. */
    public boolean isLinkedTo(ClusterNode master) {
        requireIn(deployment(), "master", master);
        NodeFacts facts = facts();
        return state() != NodeState.DOWN
                && !facts.master()
                && facts.linkUp()
                && facts.masterAddress()
                        .flatMap(deployment()::nodeAt)
                        .filter(node -> node == master)
                        .isPresent();
    }

    /** How many bytes of replication stream its data are made of; -1 of a real server that does not answer. */
    public long replicationOffset() {
        return facts().offset();
    }

    /**
     * Returns {@code master_replid}: 40 hexadecimal digits, or an empty string if the node is down. Two nodes with the
     * same ID and {@linkplain #replicationOffset offset} hold the same data. A promoted replica gets a new ID.
     */
    public String replicationId() {
        return deployment().look(member()::historyId);
    }

    /**
     * Same as {@link #replicationId}.
     *
     * @deprecated Use {@link #replicationId}.
     */
    @Deprecated(since = "0.1.0")
    public String historyId() {
        return replicationId();
    }

    /** How many keys it holds, in all databases. */
    public long keyCount() {
        return facts().keys();
    }

    /** Its {@code configEpoch}; its master's when it is a replica, 0 in a standalone deployment. */
    public long configEpoch() {
        return facts().configEpoch();
    }

    /** The greatest epoch that it has seen, 0 in a standalone deployment. */
    public long currentEpoch() {
        return facts().currentEpoch();
    }

    /** The slots that it holds itself for the owner of, in their order. */
    public List<SlotRange> slots() {
        return facts().slots().stream().map(SlotRange::parse).toList();
    }

    /**
     * Whether it runs and holds itself for the owner of a slot.
     *
     * @param slot 0 to 16383
     */
    public boolean owns(int slot) {
        EmbeddedCluster.checkSlot(slot);
        return deployment().look(() -> isRunning() && member().owns(slot));
    }

    /** Returns whether it reports {@code cluster_state:ok}: true without cluster mode, false while down or loading. */
    public boolean isClusterOk() {
        return deployment().look(() -> state() != NodeState.DOWN && !member().isLoading() && facts().clusterOk());
    }

    /** Whether it holds {@code other} for failed (FAIL, not only suspected). */
    public boolean seesFailed(ClusterNode other) {
        requireIn(deployment(), "other", other);
        return facts().failed().contains(other.member().address());
    }

    /** Whether it suspects {@code other} (PFAIL) or holds it for failed. */
    public boolean suspects(ClusterNode other) {
        requireIn(deployment(), "other", other);
        return facts().suspected().contains(other.member().address()) || seesFailed(other);
    }

    NodeFacts facts() {
        return deployment().look(member()::facts);
    }

    // ---- commands without a client

    /**
     * Runs a command on this node, from inside: no socket, no redirects followed, no fault of the network in between.
     * The node decides as it would for a client: a replica takes no writes, and keys of other nodes are refused with
     * {@code MOVED}. But it asks for no password, reads on a replica need no {@code READONLY}, and {@code DEBUG} is
     * always allowed. A command that would wait answers as in a transaction, at once; one that holds for those that
     * follow ({@code MULTI}, {@code SUBSCRIBE}) is refused: use a {@link #client()}. It returns when clients would have
     * their replies: after the script that runs, and with {@code appendfsync always} when what has changed lasts.
     *
     * @param words the command and its arguments, at least one
     * @return a {@code String}, {@code Long}, {@code Double}, {@code Boolean}, {@code List}, {@code Map}, {@code Set}
     *     or null
     * @throws RedisErrorException when the node answers with an error
     * @throws IllegalStateException when the node does not run
     */
    public @Nullable Object execute(String... words) {
        return deployment().execute(this, words);
    }

    /** A client of this node inside the JVM; redirects are not followed. The caller closes it. */
    public LocalClient client() {
        deployment().checkOpen();
        return new LocalClient(deployment(), this);
    }

    /**
     * A client of this node inside the JVM, in the name of a user of the nodes: it may what {@code ACL} lets that user do.
     * A wrong password is told by the first command, as a {@link RedisErrorException}. The caller closes it.
     */
    public LocalClient client(String user, String password) {
        deployment().checkOpen();
        return new LocalClient(deployment(), this, user, password);
    }
}
