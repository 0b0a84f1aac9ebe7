package io.clusterjar.engine.util;

/** MurmurHash2, little-endian. Stored HyperLogLogs, filters and sketches depend on its exact results. */
public final class MurmurHash {
    private static final long MULTIPLIER = 0xc6a4a7935bd1e995L;
    private static final int MULTIPLIER_32 = 0x5bd1e995;
    private static final int SHIFT = 47;

    private MurmurHash() {}

    /** Returns the 32-bit MurmurHash2, which callers treat as unsigned. */
    public static int hash32(byte[] bytes, int offset, int length, int seed) {
        int hash = seed ^ length;
        int at = offset;
        int end = offset + (length & -Integer.BYTES);
        for (; at < end; at += Integer.BYTES) {
            int block = Bytes.intLe(bytes, at) * MULTIPLIER_32;
            hash = hash * MULTIPLIER_32 ^ (block ^ block >>> 24) * MULTIPLIER_32;
        }
        int rest = length & Integer.BYTES - 1;
        if (rest > 0) {
            for (int i = 0; i < rest; i++) {
                hash ^= (bytes[at + i] & 0xff) << 8 * i;
            }
            hash *= MULTIPLIER_32;
        }
        hash = (hash ^ hash >>> 13) * MULTIPLIER_32;
        return hash ^ hash >>> 15;
    }

    /** Returns MurmurHash64A, which callers treat as unsigned. */
    public static long hash64(byte[] bytes, int offset, int length, long seed) {
        long hash = seed ^ length * MULTIPLIER;
        int at = offset;
        int end = offset + (length & -Long.BYTES);
        for (; at < end; at += Long.BYTES) {
            long block = Bytes.longLe(bytes, at) * MULTIPLIER;
            hash = (hash ^ (block ^ block >>> SHIFT) * MULTIPLIER) * MULTIPLIER;
        }
        int rest = length & Long.BYTES - 1;
        if (rest > 0) {
            for (int i = 0; i < rest; i++) {
                hash ^= (bytes[at + i] & 0xffL) << 8 * i;
            }
            hash *= MULTIPLIER;
        }
        hash = (hash ^ hash >>> SHIFT) * MULTIPLIER;
        return hash ^ hash >>> SHIFT;
    }
}
