package io.clusterjar.engine.port.time;

/** The randomness port. It is seeded and has one stream per purpose, so that runs are reproducible. */
public interface RandomSource {
    long nextLong();

    /** Returns a uniform value in {@code [0, bound)}. */
    int nextInt(int bound);

    /** Returns a uniform value in {@code [0, 1)}. */
    double nextDouble();

    /**
     * Returns a source for passwords and other secrets, which cannot be predicted from the other streams. In a
     * deterministic run it is also derived from the seed.
     */
    default RandomSource secret() {
        return this;
    }

    /** Returns an independent stream. The same seed and purpose yield the same stream. */
    RandomSource fork(String purpose);
}
