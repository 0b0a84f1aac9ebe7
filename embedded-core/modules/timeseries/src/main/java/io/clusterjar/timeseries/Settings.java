package io.clusterjar.timeseries;

/**
 * The options of a series, except for its labels.
 *
 * @param retentionMs the greatest age of a sample relative to the last one, or 0 for no limit
 * @param ignoredGapMs the first limit of {@code IGNORE}
 * @param ignoredChange the second limit of {@code IGNORE}
 */
record Settings(
        long retentionMs,
        int chunkBytes,
        boolean compressed,
        DuplicatePolicy policy,
        long ignoredGapMs,
        double ignoredChange) {
    static final int MIN_CHUNK_BYTES = 48;
    static final int MAX_CHUNK_BYTES = 1 << 20;
    static final String INVALID_CHUNK_SIZE = "TSDB: CHUNK_SIZE value must be a multiple of 8 in the range ["
            + MIN_CHUNK_BYTES + " .. " + MAX_CHUNK_BYTES + "]";
    static final Settings DEFAULT = new Settings(0, 4096, true, DuplicatePolicy.BLOCK, 0, 0);

    static boolean isChunkSize(long bytes) {
        return bytes >= MIN_CHUNK_BYTES && bytes <= MAX_CHUNK_BYTES && bytes % Long.BYTES == 0;
    }

    static long nearestChunkSize(long bytes) {
        return (long) Math.clamp(bytes, MIN_CHUNK_BYTES, MAX_CHUNK_BYTES) / Long.BYTES * Long.BYTES;
    }

    String encoding() {
        return compressed ? "compressed" : "uncompressed";
    }
}
