package io.clusterjar.engine.store;

/**
 * Estimates the memory that a key would use in Redis 7.2 on a 64-bit machine with jemalloc, for {@code MEMORY USAGE}.
 * Large collections are sampled. Sizes are in bytes.
 */
public final class MemoryUsage {
    private static final int LAZYFREE_THRESHOLD = 64;

    private MemoryUsage() {}

    /**
     * Returns the size of a key and its value.
     *
     * @param samples the number of collection elements to sample, at least 1
     * @param bySlot true if keys are linked by slot, as in cluster mode
     */
    public static long of(KeyEntry entry, long samples, boolean bySlot) {
        long key = RedisSizes.text(entry.key().length) + RedisSizes.TABLE_ENTRY + (bySlot ? RedisSizes.SLOT_LINKS : 0);
        Value value = entry.value();
        return key + TypeOps.of(value).memoryUsage(value, samples);
    }

    /** Returns true if lazy freeing in Redis would release this value on a background thread. */
    public static boolean isSlowToFree(KeyEntry entry) {
        if (entry.isOffHeap()) {
            return false;
        }
        Value value = entry.value();
        return TypeOps.of(value).freeEffort(value) > LAZYFREE_THRESHOLD;
    }
}
