package io.clusterjar.engine.store;

import io.clusterjar.engine.util.Bytes;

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
