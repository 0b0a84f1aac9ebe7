package io.clusterjar.engine.store;

import io.clusterjar.engine.util.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The TTL layer of the key table. The expiry time follows the value, and a list of all keys with a TTL allows random
 * sampling.
 *
 * <pre>
 *   tail:    0            8                      12
 *            | expires at | index in expiring    |                   only for a key with a TTL
 * </pre>
 */
abstract class ExpiringKeyTable extends SlotKeyTable {
    private static final int TAIL_BYTES = 12;
    private static final int INDEX_AT = 8;

    private final IntList expiring = new IntList();
    /** No key outside {@link #queue} expires before this time. It is exact only after a scan of the keys. */
    private long earliestMs = Long.MIN_VALUE;
    /** The index in {@link #expiring} at which the last scan found an expired key. */
    private int expiredIndex;
    /** Exists only while a clock advance skips idle time. */
    private @Nullable ExpiryQueue queue;

    ExpiringKeyTable(long hashSeed, boolean bySlot) {
        super(hashSeed, bySlot, TAIL_BYTES);
    }

    /** Called before the TTL of a key changes. */
    abstract void beforeTtlChange(int position);

    /** Returns the number of bytes that the value occupies in its entry. */
    abstract int valueBytes(int position);

    @Override
    final void beforeRemove(int position) {
        if (hasTtl(position)) {
            removeExpiring(expiringIndex(position));
        }
        super.beforeRemove(position);
    }

    @Override
    void onMoved(int from, int to) {
        if (hasTtl(to)) {
            expiring.set(expiringIndex(to), to);
        }
        super.onMoved(from, to);
    }

    @Override
    void write(CheckpointWriter out) {
        super.write(out);
        expiring.write(out);
    }

    @Override
    void read(CheckpointReader in) {
        super.read(in);
        expiring.read(in);
    }

    final int expiringCount() {
        return expiring.size();
    }

    final int expiring(int i) {
        return expiring.get(i);
    }

    final boolean hasTtl(int position) {
        return (flags(position) & HAS_TAIL) != 0;
    }

    final long expireAtMs(int position) {
        return hasTtl(position) ? Bytes.longLe(page(position), tailOffset(position)) : KeyEntry.NEVER;
    }

    final void setExpire(KeyEntry entry, long atMs) {
        int position = entry.position;
        beforeTtlChange(position);
        if (!hasTtl(position)) {
            expiring.reserve(); // first, because allocation may fail
            position = resize(position, valueBytes(position), true);
            entry.position = position;
            Bytes.putIntLe(page(position), tailOffset(position) + INDEX_AT, expiring.size());
            expiring.add(position);
        }
        Bytes.putLongLe(page(position), tailOffset(position), atMs);
        earliestMs = Math.min(earliestMs, atMs);
    }

    /** See {@link Database#earliestExpiryMs}. Scans the keys only if the known bound has passed. */
    final long earliestExpiryMs(Database db, long nowMs) {
        if (queue != null) {
            KeyEntry head = queueHead(db, nowMs);
            return head == null ? earliestMs : Math.min(earliestMs, head.expireAtMs());
        }
        if (earliestMs >= nowMs) {
            return earliestMs;
        }
        int count = expiring.size();
        long foundMs = Long.MAX_VALUE;
        for (int i = 0, index = expiredIndex; i < count; i++, index++) {
            index = index < count ? index : 0;
            long atMs = expireAtMs(expiring.get(index));
            if (atMs < nowMs) {
                expiredIndex = index; // the next call ends here at once, unless the key has been deleted
                return earliestMs;
            }
            foundMs = Math.min(foundMs, atMs);
        }
        earliestMs = foundMs;
        return foundMs;
    }

    /** See {@link Database#firstExpired}. */
    final @Nullable KeyEntry firstExpired(Database db, long nowMs) {
        KeyEntry head = queueHead(db, nowMs);
        return head != null && head.isExpired(nowMs) ? head : null;
    }

    /** Returns the head of the queue. Rebuilds the queue first if a key outside it may have expired earlier. */
    private @Nullable KeyEntry queueHead(Database db, long nowMs) {
        KeyEntry head = queue == null ? null : queue.head(db);
        if (earliestMs >= nowMs || (head != null && head.expireAtMs() <= earliestMs)) {
            return head;
        }
        queue = new ExpiryQueue(db, this);
        earliestMs = queue.boundMs();
        return queue.head(db);
    }

    final void releaseExpiryQueue() {
        if (queue != null) {
            queue = null;
            earliestMs = Long.MIN_VALUE;
        }
    }

    final void clearExpire(KeyEntry entry) {
        beforeTtlChange(entry.position);
        int index = expiringIndex(entry.position);
        // first, because allocation may fail
        entry.position = resize(entry.position, valueBytes(entry.position), false);
        removeExpiring(index);
    }

    private int expiringIndex(int position) {
        return Bytes.intLe(page(position), tailOffset(position) + INDEX_AT);
    }

    private void removeExpiring(int index) {
        int last = expiring.removeLast();
        if (index < expiring.size()) {
            expiring.set(index, last);
            Bytes.putIntLe(page(last), tailOffset(last) + INDEX_AT, index);
        }
    }
}
