package io.clusterjar.internal.data;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.fixture.KeyDistributor;
import io.clusterjar.engine.node.NodeStatus;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.launch.NodeDefinition;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The masters of a deployment and their slots, at one safepoint. */
final class Shards {
    private final List<ManagedNode> masters;
    private final int @Nullable [] owners;

    /** Assigns each slot to the master with the highest epoch among those that claim it. */
    Shards(List<ManagedNode> masters, boolean cluster) {
        this.masters = masters;
        owners = cluster ? owners(masters.stream().map(ManagedNode::status).toList()) : null;
    }

    /** Returns the shards of all nodes that are up and report the master role. */
    static Shards of(List<ManagedNode> nodes) {
        return new Shards(
                dataNodes(nodes).stream().filter(node -> node.status().master()).toList(),
                nodes.getFirst()
                        .initialParameter(ConfigKey.CLUSTER_ENABLED.configName())
                        .equals("yes"));
    }

    /** Returns the Redis nodes that are up. */
    static List<ManagedNode> dataNodes(List<ManagedNode> nodes) {
        return nodes.stream()
                .filter(node -> node.kind() != NodeDefinition.Kind.SENTINEL && node.state() != ManagedNode.State.DOWN)
                .toList();
    }

    private static int[] owners(List<NodeStatus> masters) {
        int[] owners = new int[Slots.COUNT];
        Arrays.fill(owners, KeyDistributor.NO_SHARD);
        for (int i = 0; i < masters.size(); i++) {
            for (String range : masters.get(i).slots()) {
                int dash = range.indexOf('-');
                int last = Integer.parseInt(range.substring(dash + 1));
                for (int slot = dash < 0 ? last : Integer.parseInt(range.substring(0, dash)); slot <= last; slot++) {
                    if (owners[slot] == KeyDistributor.NO_SHARD
                            || masters.get(owners[slot]).configEpoch()
                                    < masters.get(i).configEpoch()) {
                        owners[slot] = i;
                    }
                }
            }
        }
        return owners;
    }

    List<ManagedNode> masters() {
        return masters;
    }

    /** Returns the index of each slot's master, or null without cluster mode. */
    int @Nullable [] owners() {
        return owners;
    }
}
