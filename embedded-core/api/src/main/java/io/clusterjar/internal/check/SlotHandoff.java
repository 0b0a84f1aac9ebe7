package io.clusterjar.internal.check;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.check.Receipt;
import io.clusterjar.engine.slot.SlotSet;

/**
 * The end of an atomic slot migration. From then on, the writes of the slots depend on the target's shard.
 *
 * @param source the name of the previous owner
 * @param target the new owner, and the position of the handoff in its replication stream
 */
public record SlotHandoff(long atNs, String source, SlotSet slots, Receipt target) {
    boolean moves(String node, String key) {
        return source.equals(node) && slots.get(EmbeddedCluster.slotOf(key));
    }
}
