package io.clusterjar.control.export;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.control.session.Quoting;
import io.clusterjar.control.session.Session;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A replica that has replaced its master.
 *
 * @param shard the call that names the shard on a deployment and on its {@code await()}; empty without cluster mode
 *     and sentinels
 * @param rivals the other replicas of the old master
 */
record Promotion(ClusterNode old, ClusterNode winner, String shard, List<ClusterNode> rivals) {
    /** Finds the promotions in a series of snapshots. */
    static final class Detector {
        private final Session session;

        /** The last known master of each replica. It survives the time in which a node is down. */
        private final Map<ClusterNode, ClusterNode> follows = new HashMap<>();

        private final Map<String, ClusterNode> monitored = new HashMap<>();

        Detector(Session session) {
            this.session = session;
        }

        /** Returns the promotions since the previous snapshot. */
        List<Promotion> next(Snapshot state) {
            List<Promotion> found = new ArrayList<>();
            state.masters().forEach((name, master) -> {
                ClusterNode old = monitored.put(name, master);
                if (old != null && old != master) {
                    found.add(promotion(state, old, master, ".masterNamed(" + Quoting.java(name) + ")"));
                }
            });
            boolean sentinels = session.deployment() instanceof EmbeddedSentinel;
            boolean cluster = session.deployment() instanceof EmbeddedCluster;
            for (Snapshot.Node node : state.nodes()) {
                ClusterNode old = follows.get(node.node());
                if (!sentinels && old != null && node.master() && (!cluster || node.slot() >= 0)) {
                    found.add(promotion(state, old, node.node(), cluster ? ".masterOfSlot(" + node.slot() + ")" : ""));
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

        private Promotion promotion(Snapshot state, ClusterNode old, ClusterNode winner, String shard) {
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
