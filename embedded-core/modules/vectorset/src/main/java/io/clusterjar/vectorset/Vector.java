package io.clusterjar.vectorset;

/**
 * An immutable vector that is scaled to length 1 and quantized. Each subclass keeps the components in the array type
 * that the JIT compares fastest.
 */
abstract sealed class Vector permits ByteVector, FloatVector, BitVector {
    /** The size of a cache line in units of 4 bytes. */
    static final int WORDS_PER_CACHE_LINE = 16;

    /** The length before scaling. */
    final float norm;

    /** The largest absolute component for {@link Quantization#Q8}, otherwise 0. */
    final float range;

    /** A vector that is prepared for many comparisons on one thread. */
    interface Probe {
        /**
         * Returns the cosine distance to a vector of the same {@link Space}, from 0 for the same direction to 2 for the
         * opposite one. It is the same in both directions.
         */
        float distanceTo(Vector other);

        /**
         * Stores the distances to {@code count} consecutive vectors. Each implementation has its own loop, because a
         * shared one would make a virtual call for each vector.
         */
        void distancesTo(Vector[] others, int from, int count, float[] distances);
    }

    Vector(float norm, float range) {
        this.norm = norm;
        this.range = range;
    }

    /** Returns the components in the format of their {@link Quantization}. */
    abstract byte[] bytes();

    abstract Probe probe();

    /** Reads the components into the CPU's cache, because Java cannot prefetch. The result has no meaning. */
    abstract int preload();
}
