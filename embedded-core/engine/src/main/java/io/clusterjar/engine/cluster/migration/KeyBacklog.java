package io.clusterjar.engine.cluster.migration;

import io.clusterjar.engine.notification.KeyName;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.store.Keyspace;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The keys that a source still has to send: those of the slots not yet visited, and those that changed after their slot
 * was visited. It holds names only. A key is sent with its value at that time, so the order of changes is irrelevant.
 */
final class KeyBacklog {
    /** The maximum number of changed keys. A source that falls further behind aborts the migration. */
    static final int MAX_CHANGED_KEYS = 4_000_000;

    private final Keyspace keyspace;
    private final SlotSet unvisited;
    private final SlotSet visited = new SlotSet();
    private final Deque<KeyName> existing = new ArrayDeque<>();
    private final Set<KeyName> changed = new LinkedHashSet<>();
    private long lagBytes;
    private boolean overflowed;

    KeyBacklog(Keyspace keyspace, SlotSet slots) {
        this.keyspace = keyspace;
        this.unvisited = new SlotSet(slots);
    }

    /** Records a change by a command of {@code commandBytes}. Keys of other slots are ignored. */
    void onChanged(int database, byte[] key, int slot, long commandBytes) {
        if (visited.get(slot)) {
            overflowed |= changed.size() >= MAX_CHANGED_KEYS;
            if (!overflowed) {
                changed.add(new KeyName(database, key));
                lagBytes += commandBytes;
            }
        }
    }

    /** Removes and returns the next key, or null if there is none. */
    @Nullable
    KeyName poll() {
        while (existing.isEmpty() && !unvisited.isEmpty()) {
            visit(unvisited.next(0));
        }
        if (!existing.isEmpty()) {
            return existing.poll();
        }
        if (changed.isEmpty()) {
            return null;
        }
        lagBytes -= lagBytes / changed.size();
        Iterator<KeyName> oldest = changed.iterator();
        KeyName name = oldest.next();
        oldest.remove();
        return name;
    }

    private void visit(int slot) {
        unvisited.clear(slot);
        visited.set(slot);
        for (int i = 0; i < keyspace.count(); i++) {
            for (byte[] key : keyspace.db(i).keysInSlot(slot, Integer.MAX_VALUE)) {
                existing.add(new KeyName(i, key));
            }
        }
    }

    boolean isSnapshotSent() {
        return unvisited.isEmpty() && existing.isEmpty();
    }

    boolean isEmpty() {
        return isSnapshotSent() && changed.isEmpty();
    }

    /** Returns true if a change could not be recorded. */
    boolean isOverflowed() {
        return overflowed;
    }

    /** Returns the approximate size of the write commands whose effects have not been sent. */
    long lagBytes() {
        return lagBytes;
    }

    void clear() {
        unvisited.clear();
        visited.clear();
        existing.clear();
        changed.clear();
        lagBytes = 0;
    }
}
