package io.clusterjar.engine.store;

import io.clusterjar.engine.store.Deadlines.Deadline;
import org.jspecify.annotations.Nullable;

/**
 * The hashes of one key table that have field TTLs, ordered by their earliest one. It stays on the heap, so the active
 * expiry cycle loads an off-heap hash only when a field is due. A table has no index until it has such a hash.
 */
final class FieldExpiryIndex {
    /** The version of the checkpoint section. */
    private static final int FORMAT = 1;

    private final Deadlines hashes = new Deadlines();

    /** Records the earliest field TTL of a key, or removes the key if that is {@link KeyEntry#NEVER}. */
    void update(byte[] key, long earliestMs) {
        if (earliestMs == KeyEntry.NEVER) {
            hashes.remove(key, 0, key.length);
        } else if (hashes.get(key, 0, key.length) != earliestMs) {
            hashes.put(key, earliestMs);
        }
    }

    int size() {
        return hashes.size();
    }

    /** Returns the key with the earliest field TTL if that has passed, otherwise null. */
    byte @Nullable [] firstDue(long nowMs) {
        Deadline first = hashes.first();
        return first != null && nowMs > first.atMs ? first.name : null;
    }

    /** Returns the earliest field TTL, or {@link Long#MAX_VALUE} if there is none. */
    long earliestMs() {
        Deadline first = hashes.first();
        return first == null ? Long.MAX_VALUE : first.atMs;
    }

    long memoryBytes() {
        return hashes.memoryBytes();
    }

    /** Writes the format version, the count, and each key with its time. */
    void write(CheckpointWriter out) {
        out.number(FORMAT);
        out.number(hashes.size());
        for (Deadline deadline : hashes.inOrder().descendingSet()) {
            out.bytes(deadline.name);
            out.number(deadline.atMs);
        }
    }

    void read(CheckpointReader in) {
        long format = in.number();
        if (format != FORMAT) {
            throw new CorruptCheckpointException("unsupported format " + format + " of the hash field TTL index");
        }
        for (int left = in.length(); left > 0; left--) {
            hashes.put(in.bytes(), in.number());
        }
    }
}
