package io.clusterjar.chronicle;

import io.clusterjar.persistence.BlobStore;

/**
 * The planned capacity of one map.
 *
 * @param pieces the number of blobs
 * @param averageBytes their average length
 */
record MapSize(long pieces, int averageBytes) {
    /** Minimum map size, so that the longest blobs fit. */
    private static final long LEAST_BYTES = 16L * 1024 * 1024;
    /** Maximum map size. Larger data sets use more maps, created on demand. */
    private static final long MOST_BYTES = 1024L * 1024 * 1024;
    /** Shorter values are never offloaded, whatever the configured average. */
    private static final int LEAST_VALUE_BYTES = 64;
    /** Overhead per entry. */
    private static final int ENTRY_BYTES = 48;

    /** Returns the map size for the expected number and length of values. */
    static MapSize of(long values, int averageBytes) {
        int length = Math.max(LEAST_VALUE_BYTES, Math.min(averageBytes, BlobStore.MAX_BYTES));
        double bytes = (double) values * averageBytes;
        long mapBytes = (long) Math.max(LEAST_BYTES, Math.min(MOST_BYTES, bytes));
        return new MapSize(Math.max(1, mapBytes / length), length);
    }

    /** Returns the capacity for blob data. */
    long bytes() {
        return pieces * averageBytes;
    }

    /** Returns the approximate file size. */
    long fileBytes() {
        return pieces * (averageBytes + ENTRY_BYTES);
    }
}
