package io.clusterjar.chronicle.internal;

import io.clusterjar.engine.port.disk.BlobStore;

/**
 * The planned capacity of one map.
 *
 * @param entries the number of blobs
 * @param averageBytes their average length
 */
record MapSize(long entries, int averageBytes) {
    /** Minimum map size, so that the longest blobs fit. */
    private static final long MIN_BYTES = 16L * 1024 * 1024;
    /** Maximum map size. Larger data sets use more maps, created on demand. */
    private static final long MAX_BYTES = 1024L * 1024 * 1024;
    /** Shorter values are never offloaded, whatever the configured average. */
    private static final int MIN_VALUE_BYTES = 64;
    /** Overhead per entry. */
    private static final int ENTRY_BYTES = 48;

    /** Returns the map size for the expected number and length of values. */
    static MapSize of(long values, int averageBytes) {
        int length = Math.clamp(averageBytes, MIN_VALUE_BYTES, BlobStore.MAX_BYTES);
        double bytes = (double) values * averageBytes;
        long mapBytes = (long) Math.clamp(bytes, (double) MIN_BYTES, (double) MAX_BYTES);
        return new MapSize(Math.max(1, mapBytes / length), length);
    }

    /** Returns the capacity for blob data. */
    long bytes() {
        return entries * averageBytes;
    }

    /** Returns the approximate file size. */
    long fileBytes() {
        return entries * (averageBytes + ENTRY_BYTES);
    }
}
