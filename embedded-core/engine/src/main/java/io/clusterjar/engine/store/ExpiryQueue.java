package io.clusterjar.engine.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the keys of a database that expire first, in the order of their expiry times. Writes do not update it:
 * a key that was deleted or has a different TTL is dropped when it reaches the head.
 *
 * <p>It holds a fixed share of the keys with a TTL, so building the next one costs little for each key that expires.
 */
final class ExpiryQueue {
    private static final int MIN_KEYS = 64;
    /** The queue holds one in this many keys with a TTL. */
    private static final int SHARE = 8;

    private record Deadline(long atMs, byte[] key) {}

    /** Sorted with the earliest last. */
    private final List<Deadline> deadlines = new ArrayList<>();

    private final long boundMs;

    ExpiryQueue(Database db, ExpiringKeyTable keys) {
        long[] timesMs = new long[keys.expiringCount()];
        Arrays.setAll(timesMs, i -> keys.expireAtMs(keys.expiring(i)));
        Arrays.sort(timesMs);
        int size = Math.min(timesMs.length, Math.max(MIN_KEYS, timesMs.length / SHARE));
        boundMs = size < timesMs.length ? timesMs[size] : Long.MAX_VALUE;
        int ties = 0; // keys that expire exactly at the bound and still fit
        while (ties < size && timesMs[size - 1 - ties] == boundMs) {
            ties++;
        }
        for (int i = 0; i < timesMs.length; i++) {
            long atMs = keys.expireAtMs(keys.expiring(i));
            if (atMs < boundMs || (atMs == boundMs && ties-- > 0)) {
                deadlines.add(new Deadline(atMs, db.expiring(i).key()));
            }
        }
        deadlines.sort(Comparator.comparingLong(Deadline::atMs).reversed());
    }

    /** Returns the earliest expiry time of the keys that did not fit, or {@link Long#MAX_VALUE} if all did. */
    long boundMs() {
        return boundMs;
    }

    /** Returns the first key that still has its recorded expiry time, or null if none is left. */
    @Nullable
    KeyEntry head(Database db) {
        for (int last = deadlines.size() - 1; last >= 0; last--) {
            Deadline deadline = deadlines.get(last);
            KeyEntry entry = db.find(deadline.key());
            if (entry != null && entry.expireAtMs() == deadline.atMs()) {
                return entry;
            }
            deadlines.remove(last);
        }
        return null;
    }
}
