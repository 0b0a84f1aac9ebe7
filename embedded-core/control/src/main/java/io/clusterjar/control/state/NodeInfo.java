package io.clusterjar.control.state;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.ClusterNode;
import io.clusterjar.NodeRole;
import io.clusterjar.NodeSnapshot;
import io.clusterjar.NodeState;
import io.clusterjar.ProxyNode;
import io.clusterjar.SentinelNode;
import io.clusterjar.ServerNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One server of a {@link Topology}. Values that do not apply, or that a stopped server does not have, are null. */
record NodeInfo(
        @JsonPropertyDescription("The name, such as node-1 or sentinel-1.")
        String name,

        @JsonPropertyDescription("The node ID, or the run ID without cluster mode.") @Nullable
        String id,

        @JsonPropertyDescription("The type of server.") Type type,

        @JsonPropertyDescription("The client address, as host:port.")
        String address,

        @JsonPropertyDescription("The state of the process.")
        NodeState state,

        @JsonPropertyDescription("The role that a Redis node reports.") @Nullable
        NodeRole role,

        @JsonPropertyDescription("The name of a replica's master.") @Nullable
        String master,

        @JsonPropertyDescription("Whether a replica's replication link is up.") @Nullable
        Boolean linkUp,

        @JsonPropertyDescription("The index of a Redis node's shard. A failover or crash does not change it.") @Nullable
        Integer shard,

        @JsonPropertyDescription("The configEpoch of a Redis node, or the current epoch of a sentinel.") @Nullable
        Long epoch,

        @JsonPropertyDescription("The replication offset in bytes.") @Nullable
        Long offset,

        @JsonPropertyDescription("How far a replica is behind its master. Null while the master is down.") @Nullable
        Long lagBytes,

        @JsonPropertyDescription("The number of keys in all databases.") @Nullable
        Long keys,

        @JsonPropertyDescription("The inclusive slot ranges that the node itself claims, as [from, to].") @Nullable
        List<List<Integer>> slots,

        @JsonPropertyDescription("The slots that the node is migrating.") @Nullable
        List<MigratingSlot> migrating,

        @JsonPropertyDescription("Whether the node reports cluster_state:ok.") @Nullable
        Boolean clusterOk,

        @JsonPropertyDescription("The nodes that it marks as PFAIL or FAIL, or as SDOWN for a sentinel.") @Nullable
        List<String> suspects,

        @JsonPropertyDescription("The nodes that it marks as FAIL, or as ODOWN for a sentinel.") @Nullable
        List<String> seesFailed,

        @JsonPropertyDescription("The master that a sentinel reports for each master name.") @Nullable
        Map<String, String> monitored,

        @JsonPropertyDescription("The server version, such as 7.2.") @Nullable
        String version) {
    enum Type {
        REDIS,
        SENTINEL,
        PROXY
    }

    record MigratingSlot(
            @JsonPropertyDescription("The slot.") int slot,

            @JsonPropertyDescription("The name of the target.")
            String to) {}

    /** Describes a Redis node, given the snapshots of all nodes. */
    static NodeInfo of(
            ClusterNode node, Map<ClusterNode, NodeSnapshot> snapshots, int shard, @Nullable String version) {
        NodeSnapshot own = Objects.requireNonNull(snapshots.get(node));
        if (own.state() == NodeState.DOWN) {
            return withoutDetails(node, own.id().isEmpty() ? null : own.id(), Type.REDIS, shard, version);
        }
        boolean replica = own.role() == NodeRole.REPLICA;
        Optional<ClusterNode> master = own.master().filter(_ -> replica);
        return new NodeInfo(
                node.name(),
                own.id(),
                Type.REDIS,
                node.address(),
                own.state(),
                own.role(),
                master.map(ClusterNode::name).orElse(null),
                replica ? own.isLinkUp() : null,
                shard,
                own.configEpoch(),
                own.replicationOffset() < 0 ? null : own.replicationOffset(),
                master.map(snapshots::get).map(theirs -> lagBytes(own, theirs)).orElse(null),
                own.keyCount(),
                own.slots().stream()
                        .map(range -> List.of(range.first(), range.last()))
                        .toList(),
                own.migratingSlots().entrySet().stream()
                        .map(slot ->
                                new MigratingSlot(slot.getKey(), slot.getValue().name()))
                        .toList(),
                own.isClusterOk(),
                names(own.suspectedNodes()),
                names(own.failedNodes()),
                null,
                version);
    }

    private static @Nullable Long lagBytes(NodeSnapshot replica, NodeSnapshot master) {
        if (master.state() == NodeState.DOWN || master.replicationOffset() < 0 || replica.replicationOffset() < 0) {
            return null;
        }
        return Math.max(0, master.replicationOffset() - replica.replicationOffset());
    }

    /** Describes a sentinel. Called at a safepoint. */
    static NodeInfo of(SentinelNode sentinel, List<String> masterNames, @Nullable String version) {
        if (sentinel.state() == NodeState.DOWN) {
            return withoutDetails(sentinel, null, Type.SENTINEL, null, version);
        }
        Map<String, String> monitored = new LinkedHashMap<>();
        masterNames.forEach(name -> sentinel.masterNamed(name).ifPresent(master -> monitored.put(name, master.name())));
        return new NodeInfo(
                sentinel.name(),
                sentinel.id(),
                Type.SENTINEL,
                sentinel.address(),
                sentinel.state(),
                null,
                null,
                null,
                null,
                sentinel.currentEpoch(),
                null,
                null,
                null,
                null,
                null,
                null,
                names(sentinel.deployment().nodes().stream()
                        .filter(sentinel::suspects)
                        .toList()),
                names(sentinel.deployment().nodes().stream()
                        .filter(sentinel::seesFailed)
                        .toList()),
                monitored,
                version);
    }

    static NodeInfo of(ProxyNode proxy) {
        return withoutDetails(proxy, null, Type.PROXY, null, null);
    }

    private static NodeInfo withoutDetails(
            ServerNode server, @Nullable String id, Type type, @Nullable Integer shard, @Nullable String version) {
        return new NodeInfo(
                server.name(),
                id,
                type,
                server.address(),
                server.state(),
                null,
                null,
                null,
                shard,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                version);
    }

    private static List<String> names(List<ClusterNode> nodes) {
        return nodes.stream().map(ClusterNode::name).toList();
    }
}
