package io.clusterjar.engine.store;

/** The size limit of a list node, as configured by {@code list-max-listpack-size}. */
final class ListNodeLimit {
    private static final int[] SIZES_BYTES = {4096, 8192, 16384, 32768, 65536};
    /** Byte limit for nodes that are limited by entry count ({@code SIZE_SAFETY_LIMIT}). */
    private static final int SAFE_BYTES = 8192;

    private ListNodeLimit() {}

    static boolean isExceeded(int size, long bytes, long count) {
        if (size < 0) {
            return bytes > maxBytes(size);
        }
        return bytes > SAFE_BYTES || count > Math.max(1, size);
    }

    /** Returns true if a shrinking list with this single node converts back to a listpack. */
    static boolean isBelowHalf(int size, long bytes, long count) {
        return size < 0 ? bytes <= maxBytes(size) / 2 : count <= Math.max(1, size) / 2;
    }

    /** Returns true if a loaded list with this single node may use the listpack encoding. */
    static boolean isWithin(int size, long bytes, long count) {
        return size < 0 ? bytes <= maxBytes(size) : count <= Math.max(1, size);
    }

    private static int maxBytes(int size) {
        return SIZES_BYTES[size < -SIZES_BYTES.length ? SIZES_BYTES.length - 1 : -size - 1]; // -size may overflow
    }
}
