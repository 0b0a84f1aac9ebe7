package io.clusterjar.internal.check;

import io.clusterjar.check.Receipt;
import io.clusterjar.engine.cluster.migration.CompletedImport;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Records the handoffs of atomic slot migrations. Used only while the nodes do not run. */
final class SlotHandoffTracker {
    /** Includes nodes that are down, because a source can crash during the handoff. Never iterated. */
    private final Map<String, String> namesById = new HashMap<>();

    private final Map<String, SlotHandoff> handoffsByTask = new LinkedHashMap<>();

    /** Called after each change. */
    void update(List<LiveNode> nodes, long nowNs) {
        nodes.forEach(liveNode -> namesById.put(liveNode.node().id(), liveNode.name()));
        for (LiveNode liveNode : nodes) {
            for (CompletedImport done : liveNode.node().inspector().completedImports()) {
                handoffsByTask.computeIfAbsent(
                        done.taskId(),
                        id -> new SlotHandoff(
                                nowNs,
                                namesById.getOrDefault(done.sourceId(), done.sourceId()),
                                done.slots(),
                                new Receipt(liveNode.name(), done.offsetBytes(), done.replicationId(), List.of())));
            }
        }
    }

    /** Returns the handoffs, oldest first. */
    List<SlotHandoff> handoffs() {
        return List.copyOf(handoffsByTask.values());
    }
}
