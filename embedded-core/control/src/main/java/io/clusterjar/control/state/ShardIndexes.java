package io.clusterjar.control.state;

import io.clusterjar.ClusterNode;
import io.clusterjar.NodeRole;
import io.clusterjar.NodeSnapshot;
import io.clusterjar.control.session.SessionState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Numbers the shards of a deployment, so that a display can keep them in place. A replica belongs to the shard of its
 * master. A master is identified by its shard ID, or else keeps the index that it had when it was last seen.
 * Thread-safe.
 */
final class ShardIndexes implements SessionState {
    private final Map<String, Integer> byShardId = new HashMap<>();
    private Map<ClusterNode, Integer> byNode = Map.of();
    private long generation;

    /**
     * Returns the index of every node.
     *
     * @param snapshots all nodes, in start order
     * @param currentGeneration changes on a reset, which may also change shard IDs
     */
    synchronized Map<ClusterNode, Integer> assign(Map<ClusterNode, NodeSnapshot> snapshots, long currentGeneration) {
        if (generation != currentGeneration) {
            generation = currentGeneration;
            byShardId.clear();
            byNode = Map.of();
        }
        Map<ClusterNode, Integer> known = new HashMap<>(byNode);
        known.keySet().retainAll(snapshots.keySet());
        byShardId.values().retainAll(new HashSet<>(known.values()));
        Map<ClusterNode, Integer> assigned = new HashMap<>();
        for (ClusterNode node : snapshots.keySet()) {
            ClusterNode root = rootOf(node, snapshots);
            int index = assigned.computeIfAbsent(root, _ -> indexOf(root, snapshots, known));
            known.putIfAbsent(root, index);
            assigned.put(node, index);
        }
        byNode = assigned;
        return assigned;
    }

    private int indexOf(ClusterNode master, Map<ClusterNode, NodeSnapshot> snapshots, Map<ClusterNode, Integer> known) {
        String shardId = Objects.requireNonNull(snapshots.get(master)).shardId().orElse("");
        Integer index = byShardId.get(shardId);
        if (index != null) {
            return index;
        }
        index = known.get(master);
        if (index == null || (!shardId.isEmpty() && hasOtherMaster(index, master, snapshots))) {
            index = 0;
            while (known.containsValue(index)) {
                index++;
            }
            known.put(master, index);
        }
        if (!shardId.isEmpty()) {
            byShardId.put(shardId, index);
        }
        return index;
    }

    /** Returns true if another master has the ID of that shard, which {@code node} must therefore have left. */
    private boolean hasOtherMaster(int index, ClusterNode node, Map<ClusterNode, NodeSnapshot> snapshots) {
        return snapshots.entrySet().stream()
                .filter(other -> other.getKey() != node && other.getValue().role() == NodeRole.MASTER)
                .flatMap(other -> other.getValue().shardId().stream())
                .anyMatch(id -> Objects.equals(byShardId.get(id), index));
    }

    /** Follows a chain of replicas to its master. A cycle ends after as many steps as there are nodes. */
    private static ClusterNode rootOf(ClusterNode node, Map<ClusterNode, NodeSnapshot> snapshots) {
        ClusterNode root = node;
        for (int steps = 0; steps < snapshots.size(); steps++) {
            Optional<ClusterNode> master =
                    Objects.requireNonNull(snapshots.get(root)).master();
            if (master.isEmpty() || !snapshots.containsKey(master.get())) {
                break;
            }
            root = master.get();
        }
        return root;
    }
}
