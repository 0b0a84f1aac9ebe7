package io.clusterjar.engine.util;

/** MurmurHash64A with Redis' HyperLogLog seed. Any other hash would produce incompatible registers. */
public final class MurmurHash {
    private static final long MULTIPLIER = 0xc6a4a7935bd1e995L;
    private static final long SEED = 0xadc83b19L;
    private static final int SHIFT = 47;

    private MurmurHash() {}

    public static long of(byte[] bytes, int offset, int length) {
        long hash = SEED ^ length * MULTIPLIER;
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
