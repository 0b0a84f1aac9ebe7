package io.clusterjar.bloom.filter;

/** The dimensions of one sub-filter of a Bloom filter. */
record BloomShape(long capacity, double errorRate, long hashes, double bitsPerItem, long bits) {
    /** The number of hashes for the smallest positive double as the error rate. */
    private static final int MAX_HASHES = 1075;

    /** Exceeds the capacity of any sub-filter that fits, and keeps sums and products far from an overflow. */
    private static final long MAX_CAPACITY = 1L << 40;

    /** Stands for any size beyond the limit, including the infinite size for an error rate that underflows. */
    private static final long MAX_BITS = 1L << 50;

    // Rounded to 15 digits, which reproduces the recorded dimensions and payloads to the last bit.
    private static final double LN_2 = 0.693147180559945;
    private static final double LN_2_SQUARED = 0.480453013918201;

    /** Returns the optimal dimensions. The caller checks the size before it allocates. */
    static BloomShape of(long capacity, double errorRate) {
        double bitsPerItem = -StrictMath.log(errorRate) / LN_2_SQUARED;
        long bits = Math.clamp((long) (capacity * bitsPerItem), 1, MAX_BITS);
        long hashes = (long) Math.ceil(bitsPerItem * LN_2);
        return new BloomShape(capacity, errorRate, hashes, bitsPerItem, (bits + Long.SIZE - 1) & -Long.SIZE);
    }

    /** Returns the dimensions of the next sub-filter. Halving each error rate bounds the sum of all. */
    BloomShape next(int expansion) {
        return of(capacity * expansion, errorRate / 2);
    }

    long bytes() {
        return bits / Byte.SIZE;
    }

    /** Returns true if loaded dimensions are usable, and agree with the size of the array and its number of items. */
    boolean isValid(long arrayBytes, long items) {
        return new Range(1, MAX_CAPACITY).contains(capacity)
                && new Range(0, MAX_CAPACITY).contains(items)
                && new Range(1, MAX_HASHES).contains(hashes)
                && new Range(1, MAX_BITS).contains(bits)
                && FilterParameters.isErrorRate(errorRate)
                && bits % Byte.SIZE == 0
                && bytes() == arrayBytes;
    }
}
