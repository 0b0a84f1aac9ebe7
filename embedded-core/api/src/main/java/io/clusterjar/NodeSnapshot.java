package io.clusterjar;

import io.clusterjar.engine.node.NodeInspector;
import io.clusterjar.engine.node.NodeStatus;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.launch.NodeDefinition;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state of a Redis node at one moment. A node that is down has the state with which it stopped. Immutable.
 *
 * @see ClusterNode#snapshot
 * @since 0.1.0
 */
public final class NodeSnapshot {
    private final NodeState state;
    private final NodeStatus status;
    private final boolean clusterOk;
    private final String shardId;
    private final @Nullable ClusterNode master;
    private final List<ClusterNode> suspected;
    private final List<ClusterNode> failed;
    private final SortedMap<Integer, ClusterNode> migrating = new TreeMap<>();

    /** Called at a safepoint. */
    NodeSnapshot(ClusterNode node) {
        ManagedNode managed = node.managedNode();
        RedisDeployment deployment = node.deployment();
        state = node.state();
        status = managed.status();
        clusterOk = state != NodeState.DOWN && !managed.isLoading() && status.clusterOk();
        master = status.masterAddress()
                .flatMap(deployment.internal().serverRegistry()::nodeAt)
                .map(deployment::nodeHandle)
                .orElse(null);
        failed = peersAt(node, status.failed(), Set.of());
        suspected = peersAt(node, status.suspected(), status.failed());
        shardId = managed.shardId();
        if (state == NodeState.DOWN || managed.kind() != NodeDefinition.Kind.REDIS) {
            return;
        }
        NodeInspector inspector = managed.redisNode().inspector();
        Map<String, Optional<ClusterNode>> targets = new HashMap<>();
        inspector
                .migratingSlots()
                .forEach((slot, id) -> targets.computeIfAbsent(
                                id,
                                _ -> deployment.nodes().stream()
                                        .filter(other -> other.id().equals(id))
                                        .findFirst())
                        .ifPresent(target -> migrating.put(slot, target)));
    }

    private static List<ClusterNode> peersAt(ClusterNode node, Set<Address> some, Set<Address> more) {
        if (some.isEmpty() && more.isEmpty()) {
            return List.of();
        }
        return node.deployment().nodes().stream()
                .filter(peer -> {
                    Address known = node.managedNode().addressOf(peer.managedNode());
                    return some.contains(known) || more.contains(known);
                })
                .toList();
    }

    /** Returns the value of {@link ServerNode#state}. */
    public NodeState state() {
        return state;
    }

    /** Returns the value of {@link ClusterNode#id}. */
    public String id() {
        return status.id();
    }

    /**
     * Returns the ID of the node's shard, which a failover does not change. It is empty without cluster mode and
     * for a real server.
     */
    public Optional<String> shardId() {
        return Optional.of(shardId).filter(id -> !id.isEmpty());
    }

    /** Returns the value of {@link ClusterNode#role}. */
    public NodeRole role() {
        return status.master() ? NodeRole.MASTER : NodeRole.REPLICA;
    }

    /** Returns the value of {@link ClusterNode#master}. */
    public Optional<ClusterNode> master() {
        return Optional.ofNullable(master);
    }

    /** Returns true for a replica that is not down and whose replication link is up. */
    public boolean isLinkUp() {
        return state != NodeState.DOWN && !status.master() && status.linkUp();
    }

    /** Returns the value of {@link ClusterNode#replicationOffset}. */
    public long replicationOffset() {
        return status.offset();
    }

    /** Returns the value of {@link ClusterNode#keyCount}. */
    public long keyCount() {
        return status.keys();
    }

    /** Returns the value of {@link ClusterNode#configEpoch}. */
    public long configEpoch() {
        return status.configEpoch();
    }

    /** Returns the value of {@link ClusterNode#currentEpoch}. */
    public long currentEpoch() {
        return status.currentEpoch();
    }

    /** Returns the value of {@link ClusterNode#slots}. */
    public List<SlotRange> slots() {
        return status.slots().stream().map(SlotRange::parse).toList();
    }

    /** Returns the target of each slot in the {@code MIGRATING} state. Empty while down, and for a real server. */
    public SortedMap<Integer, ClusterNode> migratingSlots() {
        return Collections.unmodifiableSortedMap(migrating);
    }

    /** Returns the value of {@link ClusterNode#isClusterOk}. */
    public boolean isClusterOk() {
        return clusterOk;
    }

    /** Returns the nodes that this node marks as {@code PFAIL} or {@code FAIL}, in start order. */
    public List<ClusterNode> suspectedNodes() {
        return suspected;
    }

    /** Returns the nodes that this node marks as {@code FAIL}, in start order. */
    public List<ClusterNode> failedNodes() {
        return failed;
    }

    @Override
    public String toString() {
        return state + " " + role() + ", epoch " + configEpoch() + ", offset " + replicationOffset() + ", slots "
                + status.slots();
    }
}
