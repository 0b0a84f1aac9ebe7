package io.clusterjar.store;

import io.clusterjar.base.Bytes;

/**
 * The TTL layer of the key table. The expiry time follows the value, and a list of all keys with a TTL allows random
 * sampling.
 *
 * <pre>
 *   tail:    0            8                      12
 *            | expires at | index in expiring    |                   only for a key with a TTL
 * </pre>
 */
abstract class ExpiringKeys extends SlottedKeys {
    private static final int TAIL_BYTES = 12;
    private static final int INDEX_AT = 8;

    private final IntList expiring = new IntList();

    ExpiringKeys(long hashSeed, boolean bySlot) {
        super(hashSeed, bySlot, TAIL_BYTES);
    }

    /** Called before the TTL of a key changes. */
    abstract void changing(int position);

    /** Returns the number of bytes that the value occupies in its entry. */
    abstract int valueBytes(int position);

    @Override
    final void leaving(int position) {
        if (expires(position)) {
            leaveExpiring(expiringIndex(position));
        }
        super.leaving(position);
    }

    @Override
    void moved(int from, int to) {
        if (expires(to)) {
            expiring.set(expiringIndex(to), to);
        }
        super.moved(from, to);
    }

    @Override
    void write(ImageOut out) {
        super.write(out);
        expiring.write(out);
    }

    @Override
    void read(ImageIn in) {
        super.read(in);
        expiring.read(in);
    }

    final int expiringCount() {
        return expiring.size();
    }

    final int expiring(int i) {
        return expiring.get(i);
    }

    final boolean expires(int position) {
        return (flags(position) & TAILED) != 0;
    }

    final long expireAtMs(int position) {
        return expires(position) ? Bytes.longLe(page(position), tailOffset(position)) : KeyEntry.NEVER;
    }

    final void expireAt(KeyEntry entry, long atMs) {
        int position = entry.position;
        changing(position);
        if (!expires(position)) {
            expiring.reserve(); // first, because allocation may fail
            position = resize(position, valueBytes(position), true);
            entry.position = position;
            Bytes.putIntLe(page(position), tailOffset(position) + INDEX_AT, expiring.size());
            expiring.add(position);
        }
        Bytes.putLongLe(page(position), tailOffset(position), atMs);
    }

    final void expireNever(KeyEntry entry) {
        changing(entry.position);
        int index = expiringIndex(entry.position);
        // first, because allocation may fail
        entry.position = resize(entry.position, valueBytes(entry.position), false);
        leaveExpiring(index);
    }

    private int expiringIndex(int position) {
        return Bytes.intLe(page(position), tailOffset(position) + INDEX_AT);
    }

    private void leaveExpiring(int index) {
        int last = expiring.removeLast();
        if (index < expiring.size()) {
            expiring.set(index, last);
            Bytes.putIntLe(page(last), tailOffset(last) + INDEX_AT, index);
        }
    }
}
