package io.clusterjar.engine.port.time;

import org.jspecify.annotations.Nullable;

/**
 * A SplitMix64 generator, which is fast and identical on every JVM. Not thread-safe.
 *
 * <p>A fork depends only on the seed and the purpose, not on how many numbers were generated. Adding or removing a
 * purpose therefore does not affect the other streams.
 */
public final class SeededRandom implements RandomSource {
    private static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;
    private static final long FNV_OFFSET = 0xCBF29CE484222325L;
    private static final long FNV_PRIME = 0x100000001B3L;
    private static final double DOUBLE_UNIT = 0x1.0p-53;

    private final long seed;
    private final @Nullable RandomSource secret;
    private long state;

    public SeededRandom(long seed) {
        this(seed, null);
    }

    /**
     * Creates a generator whose {@link #secret}, also in forks, is the given source. Null selects the stream itself.
     */
    public SeededRandom(long seed, @Nullable RandomSource secret) {
        this.seed = seed;
        this.secret = secret;
        this.state = mix(seed + GOLDEN_GAMMA);
    }

    @Override
    public long nextLong() {
        state += GOLDEN_GAMMA;
        return mix(state);
    }

    @Override
    public int nextInt(int bound) {
        if (bound <= 0) {
            throw new IllegalArgumentException("bound=" + bound + " is not positive");
        }
        // Rejection sampling: retry in the last, incomplete range of 31-bit values, to stay uniform.
        int bits;
        int value;
        do {
            bits = (int) (nextLong() >>> 33);
            value = bits % bound;
        } while (bits - value + (bound - 1) < 0);
        return value;
    }

    @Override
    public double nextDouble() {
        return (nextLong() >>> 11) * DOUBLE_UNIT;
    }

    @Override
    public RandomSource secret() {
        return secret == null ? this : secret;
    }

    @Override
    public SeededRandom fork(String purpose) {
        long hash = FNV_OFFSET;
        for (int i = 0; i < purpose.length(); i++) {
            hash = (hash ^ purpose.charAt(i)) * FNV_PRIME;
        }
        return new SeededRandom(mix(seed ^ mix(hash)), secret);
    }

    private static long mix(long value) {
        long z = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }
}
