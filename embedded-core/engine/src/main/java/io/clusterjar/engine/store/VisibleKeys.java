package io.clusterjar.engine.store;

import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.Slots;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The view of the databases for commands that list or count keys. It leaves out the slots of unfinished atomic imports,
 * whose keys are already stored. Used by the node's thread only.
 */
public final class VisibleKeys {
    private @Nullable SlotSet hidden;

    /** Replaces the hidden slots. The set must not change afterwards. */
    public void hide(SlotSet slots) {
        hidden = slots.isEmpty() ? null : slots;
    }

    public boolean isHidden(byte[] key) {
        return hidden != null && hidden.get(Slots.slotOf(key));
    }

    private boolean isSlotHidden(int slot) {
        return hidden != null && hidden.get(slot);
    }

    public int size(Database db) {
        int size = db.size();
        SlotSet slots = hidden;
        if (slots != null) {
            for (int slot = slots.next(0); slot >= 0; slot = slots.next(slot + 1)) {
                size -= db.countInSlot(slot);
            }
        }
        return size;
    }

    public int countInSlot(Database db, int slot) {
        return isSlotHidden(slot) ? 0 : db.countInSlot(slot);
    }

    public List<byte[]> keysInSlot(Database db, int slot, int max) {
        return isSlotHidden(slot) ? List.of() : db.keysInSlot(slot, max);
    }

    /** Returns a random key, or null if there is none. */
    public @Nullable KeyEntry random(Database db, RandomSource random) {
        KeyEntry entry = db.random(random);
        if (entry == null || hidden == null || !isHidden(entry.key())) {
            return entry;
        }
        int start = random.nextInt(Slots.COUNT);
        for (int i = 0; i < Slots.COUNT; i++) {
            int slot = (start + i) % Slots.COUNT;
            if (countInSlot(db, slot) > 0) {
                return db.find(db.keysInSlot(slot, 1).getFirst());
            }
        }
        return null;
    }
}
