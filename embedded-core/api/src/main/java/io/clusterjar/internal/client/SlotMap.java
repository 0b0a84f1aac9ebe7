package io.clusterjar.internal.client;

import io.clusterjar.engine.slot.Slots;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A client's cache of the owner of each slot. Not thread-safe. */
public final class SlotMap<N> {
    /** The slot of a command without a key. */
    public static final int NO_SLOT = -1;

    /** Empty until the first assignment, because a client of a single node needs no map. */
    private final List<@Nullable N> owners = new ArrayList<>();

    /** Returns the owner, or null if it is unknown or the slot is {@link #NO_SLOT}. */
    public @Nullable N owner(int slot) {
        return slot < 0 || owners.isEmpty() ? null : owners.get(slot);
    }

    /** Sets the owner of the slots from {@code first} to {@code last}, inclusive. */
    public void assign(int first, int last, N owner) {
        if (owners.isEmpty()) {
            owners.addAll(Collections.nCopies(Slots.COUNT, null));
        }
        Collections.fill(owners.subList(first, last + 1), owner);
    }
}
