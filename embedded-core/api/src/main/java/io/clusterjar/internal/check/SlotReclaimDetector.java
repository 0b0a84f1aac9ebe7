package io.clusterjar.internal.check;

import io.clusterjar.check.Scene;
import io.clusterjar.check.Succession;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Detects replaced masters that regain their slots. {@code CLUSTER SETSLOT .. NODE} and {@code CLUSTER BUMPEPOCH} give
 * a master a new epoch without an election. If it has not yet learnt of its replacement, its epoch can match or exceed
 * its successor's. The successor then steps down, and the writes that only the successor had are lost.
 */
final class SlotReclaimDetector {
    private final Scene scene;
    /** Master name to its last observed configuration epoch. */
    private final Map<String, Long> masterEpochs = new LinkedHashMap<>();
    /** Node name to the last epoch that it took without an election. */
    private final Map<String, Long> bumpedEpochs = new LinkedHashMap<>();

    SlotReclaimDetector(Scene scene) {
        this.scene = scene;
    }

    /** Adds newly detected successions to the list. Called after each change. */
    void update(List<LiveNode> nodes, List<Succession> successions) {
        for (LiveNode liveNode : nodes) {
            bumpedEpochs.merge(liveNode.name(), liveNode.node().inspector().bumpedEpoch(), Math::max);
        }
        for (LiveNode liveNode : nodes) {
            if (liveNode.node().isMaster()) {
                masterEpochs.put(liveNode.name(), liveNode.node().configEpoch());
                continue;
            }
            Long epoch = masterEpochs.get(liveNode.name());
            LiveNode master = epoch == null
                    ? null
                    : LiveNode.findByAddress(nodes, liveNode.node().master());
            if (epoch == null || master == null) {
                continue; // its master is down; check again later
            }
            masterEpochs.remove(liveNode.name());
            if (bumpedEpochs.getOrDefault(master.name(), 0L) >= epoch
                    && !master.name().equals(successorOf(liveNode.name(), successions))) {
                successions.add(Succession.promotion(
                                scene.nowMs() * LostWritesWatch.NANOS_PER_MS,
                                liveNode.name(),
                                master.name(),
                                master.node().offset())
                        .withHistory(master.node().inspector().replicationId())
                        .orderedByHand());
            }
        }
    }

    /** Returns the replica that replaced {@code master} since that node's own promotion, or null. */
    private static @Nullable String successorOf(String master, List<Succession> successions) {
        String successor = null;
        for (Succession succession : successions) {
            if (succession.isEmptyRestart()) {
                continue;
            }
            if (succession.master().equals(master)) {
                successor = succession.successor();
            } else if (succession.successor().equals(master)) {
                successor = null;
            }
        }
        return successor;
    }
}
