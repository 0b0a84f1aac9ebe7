package io.clusterjar.engine.node;

import io.clusterjar.engine.admin.EngineCommands;
import io.clusterjar.engine.cluster.ClusterAgent;
import io.clusterjar.engine.cluster.ClusterPlan;
import io.clusterjar.engine.cluster.gossip.Announcement;
import io.clusterjar.engine.cluster.gossip.ClientDetails;
import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.cluster.gossip.NodeFlag;
import io.clusterjar.engine.cluster.gossip.NodeIdentity;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.replication.Replication;
import io.clusterjar.engine.slot.SlotSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The role, epochs and slots of a Redis node in its own view. Use it only on the node's thread or at a safepoint. */
public final class NodeView {
    private final NodeParts parts;
    private final ServerConfig config;
    private final ClientListeners listeners;
    private final Engine engine;
    private final EngineCommands commands;
    private final Replication replication;
    private final @Nullable ClusterAgent cluster;

    NodeView(NodeParts parts) {
        this.parts = parts;
        config = parts.config;
        listeners = parts.listeners;
        engine = parts.engine;
        commands = parts.commands;
        replication = parts.replication;
        cluster = parts.cluster;
    }

    public boolean listensAt(Address candidate) {
        return candidate.port() != 0
                && (candidate.port() == config.integer(ConfigKey.PORT)
                        || candidate.port() == config.integer(ConfigKey.TLS_PORT))
                && ClientListeners.isBoundTo(config, listeners.address(), candidate.host())
                && !listeners.hasSkipped(candidate.host());
    }

    /** Returns the address by which the deployment knows a peer. All its nodes are bound to the same hosts. */
    private Address addressOf(KnownNode peer) {
        String ip = peer.ip();
        boolean isAlias =
                !ip.equals(listeners.address().host()) && ClientListeners.isBoundTo(config, listeners.address(), ip);
        return new Address(isAlias ? listeners.address().host() : ip, peer.anyPort());
    }

    public NodeStatus status() {
        boolean master = !replication.isReplica();
        Optional<Address> masterAddress = Optional.ofNullable(replication.master());
        long keys = engine.dataset().databases().size();
        ClusterAgent agent = cluster;
        if (agent == null) {
            return new NodeStatus(
                    commands.runId(),
                    master,
                    masterAddress,
                    replication.isMasterLinkUp(),
                    replication.offset(),
                    keys,
                    0,
                    0,
                    List.of(),
                    true,
                    Set.of(),
                    Set.of());
        }
        ClusterState state = agent.state();
        KnownNode myself = state.myself();
        return new NodeStatus(
                myself.id(),
                myself.isMaster(),
                masterAddress,
                replication.isMasterLinkUp(),
                replication.offset(),
                keys,
                myself.effectiveEpoch(),
                state.currentEpoch(),
                myself.slots().rangeTexts(),
                agent.isOk(),
                flagged(state, NodeFlag.PFAIL),
                flagged(state, NodeFlag.FAIL));
    }

    /** Returns true while the node runs a long script, or has paused its cron. */
    public boolean isStalled() {
        return engine.execution().isSuspended() || engine.execution().isCronPaused();
    }

    /** Returns true while writes wait, as after {@code CLIENT PAUSE}. */
    public boolean hasPausedWrites() {
        return engine.execution().pauses().isActive();
    }

    /** Returns true while writes are rejected with {@code MISCONF}. */
    public boolean hasDiskError() {
        return parts.aof.failure() != null || parts.saving.rejectsWrites();
    }

    public NodeVitals vitals() {
        return NodeVitals.of(parts);
    }

    private Set<Address> flagged(ClusterState state, int flag) {
        Set<Address> found = new LinkedHashSet<>();
        for (KnownNode node : state.nodes()) {
            if (node.hasFlag(flag) && !node.ip().isEmpty()) {
                found.add(addressOf(node));
            }
        }
        return found;
    }

    /** Returns the node ID, or the run ID in standalone mode. */
    public String id() {
        return cluster == null ? commands.runId() : cluster.state().myself().id();
    }

    /** Returns true if this node is a master in its own view. */
    public boolean isMaster() {
        return cluster == null
                ? !replication.isReplica()
                : cluster.state().myself().isMaster();
    }

    /** Returns the address of the master, or null. */
    public @Nullable Address master() {
        return replication.master();
    }

    /** See {@link Replication#isDemotedForFailover}. */
    public boolean isDemotedForFailover() {
        return replication.isDemotedForFailover();
    }

    public boolean masterLinkUp() {
        return replication.isMasterLinkUp();
    }

    /** Returns the number of full resyncs completed as a replica. */
    public long fullSyncs() {
        return replication.fullSyncs();
    }

    /** Returns the address under which this node knows the node with an ID, or null if it knows no such node. */
    public @Nullable Address addressOfPeer(String id) {
        KnownNode peer = cluster == null ? null : cluster.state().lookup(id);
        return peer == null ? null : addressOf(peer);
    }

    public String replicationId() {
        return replication.replicationId();
    }

    /** Returns the replication offset. */
    public long offset() {
        return replication.offset();
    }

    /** Returns the config epoch of this node or, for a replica, of its master; 0 in standalone mode. */
    public long configEpoch() {
        return cluster == null ? 0 : cluster.state().myself().effectiveEpoch();
    }

    public boolean isInCluster() {
        return cluster != null;
    }

    /** Returns the current epoch, or 0 in standalone mode. */
    public long currentEpoch() {
        return cluster == null ? 0 : cluster.state().currentEpoch();
    }

    /** Returns a counter that changes with the node table and the slot owners. */
    public long slotGeneration() {
        return cluster == null ? 0 : cluster.state().generation();
    }

    /** Returns a copy of the slots that this node owns in its own view. */
    public SlotSet ownSlots() {
        return cluster == null
                ? new SlotSet()
                : new SlotSet(cluster.state().myself().slots());
    }

    /** Returns true if {@link #ownSlots} equals {@code slots}. */
    public boolean ownsExactly(SlotSet slots) {
        return cluster == null
                ? slots.isEmpty()
                : cluster.state().myself().slots().equals(slots);
    }

    public boolean owns(int slot) {
        return cluster != null && cluster.state().owner(slot) == cluster.state().myself();
    }

    public Optional<Address> ownerOf(int slot) {
        KnownNode owner = cluster == null ? null : cluster.state().owner(slot);
        return owner == null ? Optional.empty() : Optional.of(addressOf(owner));
    }

    public boolean hasOpenSlots() {
        return cluster != null && isMaster() && !cluster.state().openSlots().isEmpty();
    }

    public boolean listsAllReplicas() {
        return cluster == null || cluster.listsAllReplicas();
    }

    public long slotMapDigest() {
        if (cluster == null) {
            return 0;
        }
        long digest = 1;
        for (KnownNode node : cluster.state().nodes()) {
            if (!node.slots().isEmpty()) {
                // a sum is independent of node order
                digest += (node.id().hashCode() * 31L + 1) * node.slots().hashCode();
            }
        }
        return digest;
    }

    /**
     * Describes this node to the other nodes of a cluster that is being formed or extended.
     *
     * @param hasReplicas true if replicas must connect to it now, which they may be unable to do at an announced port
     */
    public ClusterPlan.Member planMember(boolean hasReplicas) {
        ClusterAgent agent = Objects.requireNonNull(cluster, "cluster mode is off");
        int port = hasReplicas ? 0 : config.integer(ConfigKey.CLUSTER_ANNOUNCE_PORT);
        int tlsPort = hasReplicas ? 0 : config.integer(ConfigKey.CLUSTER_ANNOUNCE_TLS_PORT);
        String announced = config.text(ConfigKey.CLUSTER_ANNOUNCE_IP);
        String host = ClientListeners.hostForPeers(
                config, listeners.address(), listeners.hasSkipped(announced) ? "" : announced);
        return new ClusterPlan.Member(
                new NodeIdentity(agent.id(), host),
                agent.shardId(),
                new Address(host, port != 0 ? port : config.integer(ConfigKey.PORT)),
                tlsPort != 0 ? tlsPort : config.integer(ConfigKey.TLS_PORT),
                agent.busAddress().port(),
                new Announcement(
                        config.text(ConfigKey.CLUSTER_ANNOUNCE_HOSTNAME),
                        config.text(ConfigKey.CLUSTER_ANNOUNCE_HUMAN_NODENAME),
                        config.flag(ConfigKey.CLUSTER_REPLICA_NO_FAILOVER),
                        ClientDetails.of(config)));
    }
}
