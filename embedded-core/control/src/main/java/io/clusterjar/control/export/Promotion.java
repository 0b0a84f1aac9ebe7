package io.clusterjar.control.export;

import io.clusterjar.ClusterNode;
import io.clusterjar.control.action.Shard;
import io.clusterjar.control.session.TopologyStrategy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A replica that has replaced its master.
 *
 * @param shard the shard, or null without cluster mode and sentinels
 * @param rivals the other replicas of the old master
 */
record Promotion(
        ClusterNode old, ClusterNode winner, @Nullable Shard shard, List<ClusterNode> rivals) {
    /** Finds the promotions in a series of snapshots. */
    static final class Detector {
        private final TopologyStrategy topology;

        /** The last known master of each replica. It survives the time in which a node is down. */
        private final Map<ClusterNode, ClusterNode> follows = new HashMap<>();

        private final Map<String, ClusterNode> monitored = new HashMap<>();

        Detector(TopologyStrategy topology) {
            this.topology = topology;
        }

        /** Returns the promotions since the previous snapshot. */
        List<Promotion> next(Snapshot state) {
            List<Promotion> found = new ArrayList<>();
            state.masters().forEach((name, master) -> {
                ClusterNode old = monitored.put(name, master);
                if (old != null && old != master) {
                    found.add(promotion(state, old, master, new Shard(Shard.By.NAME, name, false)));
                }
            });

            for (Snapshot.Node node : state.nodes()) {
                ClusterNode old = follows.get(node.node());
                if (topology.masterNames().isEmpty()
                        && old != null
                        && node.master()
                        && (!topology.hasSlots() || node.slot() >= 0)) {
                    found.add(promotion(
                            state,
                            old,
                            node.node(),
                            topology.hasSlots() ? new Shard(Shard.By.SLOT, node.slot(), false) : null));
                }
            }
            for (Snapshot.Node node : state.nodes()) {
                if (node.follows() != null) {
                    follows.put(node.node(), node.follows());
                } else if (node.master()) {
                    follows.remove(node.node());
                }
            }
            return found;
        }

        private Promotion promotion(Snapshot state, ClusterNode old, ClusterNode winner, @Nullable Shard shard) {
            return new Promotion(
                    old,
                    winner,
                    shard,
                    state.nodes().stream()
                            .filter(node -> node.running() && node.node() != winner && follows.get(node.node()) == old)
                            .map(Snapshot.Node::node)
                            .toList());
        }
    }
}
