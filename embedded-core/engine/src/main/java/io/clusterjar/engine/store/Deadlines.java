package io.clusterjar.engine.store;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Names with an expiry time, ordered by that time. It holds the field TTLs of one hash, or the earliest field TTL of
 * each hash in a database. Among equal times the name that was set last comes first, as in Redis' {@code listpackex}.
 */
final class Deadlines {
    /** The map node, its buffer, the tree node, the record and the array header. */
    private static final int ENTRY_BYTES = 184;

    /** A name and its expiry time in Unix milliseconds. */
    static final class Deadline implements Comparable<Deadline> {
        final byte[] name;
        final long atMs;
        private final long sequence;

        private Deadline(byte[] name, long atMs, long sequence) {
            this.name = name;
            this.atMs = atMs;
            this.sequence = sequence;
        }

        @Override
        public int compareTo(Deadline other) {
            return atMs != other.atMs ? Long.compare(atMs, other.atMs) : Long.compare(other.sequence, sequence);
        }
    }

    /** For lookups only. It is never iterated. */
    private final Map<ByteBuffer, Deadline> byName = new HashMap<>();

    private final NavigableSet<Deadline> byTime = new TreeSet<>();
    private long sequence;
    private long nameBytes;

    int size() {
        return byTime.size();
    }

    /** Returns the time of a name, or {@link KeyEntry#NEVER}. */
    long get(byte[] buffer, int offset, int length) {
        Deadline deadline = byName.get(ByteBuffer.wrap(buffer, offset, length));
        return deadline == null ? KeyEntry.NEVER : deadline.atMs;
    }

    /** Sets the time of a copy of the name. */
    Deadline put(byte[] name, long atMs) {
        Deadline deadline = new Deadline(name.clone(), atMs, sequence++);
        ByteBuffer key = ByteBuffer.wrap(deadline.name);
        remove(name, 0, name.length);
        byTime.add(deadline);
        boolean added = false;
        try {
            byName.put(key, deadline);
            added = true;
        } finally {
            if (!added) { // allocation failed
                byName.remove(key);
                byTime.remove(deadline);
            }
        }
        nameBytes += name.length;
        return deadline;
    }

    /** Removes a name. Returns true if it was present. */
    boolean remove(byte[] buffer, int offset, int length) {
        Deadline deadline = byName.remove(ByteBuffer.wrap(buffer, offset, length));
        if (deadline == null) {
            return false;
        }
        byTime.remove(deadline);
        nameBytes -= length;
        return true;
    }

    @Nullable
    Deadline first() {
        return byTime.isEmpty() ? null : byTime.first();
    }

    /** Returns the number of earlier entries. Takes time linear in the result. */
    int rank(Deadline deadline) {
        return byTime.headSet(deadline, false).size();
    }

    /** Returns a read-only view, earliest first. */
    NavigableSet<Deadline> inOrder() {
        return Collections.unmodifiableNavigableSet(byTime);
    }

    long memoryBytes() {
        return (long) size() * ENTRY_BYTES + nameBytes;
    }

    Deadlines copy() {
        Deadlines copy = new Deadlines();
        for (Deadline deadline : byTime.descendingSet()) {
            copy.put(deadline.name, deadline.atMs);
        }
        return copy;
    }
}
