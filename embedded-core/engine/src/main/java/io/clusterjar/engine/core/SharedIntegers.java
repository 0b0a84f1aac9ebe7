package io.clusterjar.engine.core;

/**
 * Estimates how many small integer values have an object of their own in Redis. Redis shares the integers from 0 to
 * 9,999 between keys, except those written while an LRU or LFU policy enforces a {@code maxmemory}. Keys do not
 * record which kind they hold, so the older kind is assumed to be removed first. Used by the node's thread only.
 */
final class SharedIntegers {
    private boolean sharing = true;
    private long shared;
    private long unshared;

    boolean isSharing() {
        return sharing;
    }

    /** Applies to integers that are written from now on. {@code total} is the current number of small integers. */
    void setSharing(boolean sharing, long total) {
        unshared(total);
        this.sharing = sharing;
    }

    /** Returns how many of the {@code total} small integers are not shared. */
    long unshared(long total) {
        long added = total - shared - unshared;
        if (sharing) {
            unshared = Math.max(0, unshared + Math.min(0, added));
            shared = total - unshared;
        } else {
            shared = Math.max(0, shared + Math.min(0, added));
            unshared = total - shared;
        }
        return unshared;
    }
}
