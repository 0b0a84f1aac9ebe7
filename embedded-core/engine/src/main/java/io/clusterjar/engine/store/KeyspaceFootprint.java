package io.clusterjar.engine.store;

/**
 * Running totals of the memory that Redis would use for one database's hash tables and for the values that are stored
 * inside their entries. Used by the node's thread only.
 */
final class KeyspaceFootprint {
    /** Marker for the size of an integer that Redis may share between keys. Such integers are counted, not summed. */
    static final long SMALL_INTEGER = -1;

    /**
     * Redis doubles a table when it is full, so a key has between 8 and 16 bytes of slots. It postpones the doubling
     * near {@code maxmemory}. An average has the same effect: one new key never causes a jump.
     */
    private static final int SLOT_BYTES_PER_KEY = 11;
    /** Redis shrinks a table that is less than 10% full, which is about a seventh of its peak size. */
    private static final int SHRINK_FACTOR = 7;

    private long valueBytes;
    private int smallIntegers;
    private int peakKeys;
    private int peakExpiring;

    /** Replaces the size of one value. A size is 0 if there is no value, and may be {@link #SMALL_INTEGER}. */
    void replace(long before, long after) {
        if (before != after) {
            smallIntegers += (after == SMALL_INTEGER ? 1 : 0) - (before == SMALL_INTEGER ? 1 : 0);
            valueBytes += Math.max(0, after) - Math.max(0, before);
        }
    }

    /** Records how many keys there are now, and how many of them have a TTL. */
    void resize(int keys, int expiring) {
        peakKeys = peak(peakKeys, keys);
        peakExpiring = peak(peakExpiring, expiring);
    }

    private static int peak(int peak, int size) {
        return size > peak || (long) size * SHRINK_FACTOR < peak ? size : peak;
    }

    long valueBytes() {
        return valueBytes;
    }

    int smallIntegers() {
        return smallIntegers;
    }

    long keyTableBytes(int keys) {
        return tableBytes(keys, peakKeys);
    }

    long expiryTableBytes(int expiring) {
        return tableBytes(expiring, peakExpiring);
    }

    private static long tableBytes(int size, int peak) {
        return (long) size * RedisSizes.TABLE_ENTRY + (long) peak(peak, size) * SLOT_BYTES_PER_KEY;
    }
}
