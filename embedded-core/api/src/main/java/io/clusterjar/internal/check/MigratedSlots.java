package io.clusterjar.internal.check;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.check.Scene;
import io.clusterjar.engine.slot.SlotSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The slots that were migrating at any time during a scene. Redis 7.2 does not replicate migration state, so a failover
 * can leave keys on a node that does not own them. The target also takes an epoch without an election.
 */
final class MigratedSlots {
    private final SlotSet slots = new SlotSet();
    private final Map<String, SlotSet> slotsByNode = new LinkedHashMap<>();

    /** Returns the scene's shared instance. */
    static MigratedSlots of(Scene scene) {
        return scene.shared(MigratedSlots.class, MigratedSlots::new);
    }

    /** Records current migrations. Called after each change. */
    void update(List<LiveNode> nodes) {
        for (LiveNode liveNode : nodes) {
            if (liveNode.node().hasOpenSlots()) {
                SlotSet open = liveNode.node().inspector().openSlots();
                slots.addAll(open);
                slotsByNode
                        .computeIfAbsent(liveNode.name(), name -> new SlotSet())
                        .addAll(open);
            }
        }
    }

    boolean contains(int slot) {
        return slots.get(slot);
    }

    /** Returns true if the node imported or migrated the key's slot. */
    boolean involves(String node, String key) {
        SlotSet open = slotsByNode.get(node);
        return open != null && open.get(EmbeddedCluster.slotOf(key));
    }
}
