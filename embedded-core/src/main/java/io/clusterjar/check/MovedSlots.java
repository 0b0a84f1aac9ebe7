package io.clusterjar.check;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.slot.SlotSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The slots that were migrating at any time during a scene. Redis 7.2 does not replicate migration state, so a failover
 * can leave keys on a node that does not own them. The target also takes an epoch without an election.
 */
final class MovedSlots {
    private final SlotSet slots = new SlotSet();
    private final Map<String, SlotSet> ofNodes = new LinkedHashMap<>();

    /** Returns the scene's shared instance. */
    static MovedSlots of(Scene scene) {
        return scene.shared(MovedSlots.class, MovedSlots::new);
    }

    /** Records current migrations. Called after each change. */
    void look(List<Living> nodes) {
        for (Living living : nodes) {
            if (living.node().hasOpenSlots()) {
                SlotSet open = living.node().inside().openSlots();
                slots.addAll(open);
                ofNodes.computeIfAbsent(living.name(), name -> new SlotSet()).addAll(open);
            }
        }
    }

    boolean has(int slot) {
        return slots.get(slot);
    }

    /** Returns true if the node imported or migrated the key's slot. */
    boolean concerned(String node, String key) {
        SlotSet open = ofNodes.get(node);
        return open != null && open.get(EmbeddedCluster.slotOf(key));
    }
}
