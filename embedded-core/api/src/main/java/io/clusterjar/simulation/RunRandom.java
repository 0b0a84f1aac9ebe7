package io.clusterjar.simulation;

import io.clusterjar.engine.port.time.RandomSource;
import java.util.random.RandomGenerator;

/** A seeded generator that implements its own distributions, so that results do not depend on the JDK version. */
final class RunRandom implements RandomGenerator {
    private final RandomSource source;

    RunRandom(RandomSource source) {
        this.source = source;
    }

    @Override
    public long nextLong() {
        return source.nextLong();
    }

    @Override
    public int nextInt() {
        return (int) (source.nextLong() >>> 32);
    }

    @Override
    public int nextInt(int bound) {
        return source.nextInt(bound);
    }

    @Override
    public int nextInt(int origin, int bound) {
        return (int) nextLong(origin, bound);
    }

    @Override
    public long nextLong(long bound) {
        return nextLong(0, bound);
    }

    /** Uses rejection sampling to avoid modulo bias. */
    @Override
    public long nextLong(long origin, long bound) {
        if (origin >= bound) {
            throw new IllegalArgumentException("origin=" + origin + " must be less than bound=" + bound);
        }
        long range = bound - origin;
        if (range < 0) { // the range covers over half of all longs, so most samples are accepted
            long value;
            do {
                value = source.nextLong();
            } while (value < origin || value >= bound);
            return value;
        }
        long bits;
        long value;
        do {
            bits = source.nextLong() >>> 1;
            value = bits % range;
        } while (bits - value + (range - 1) < 0);
        return origin + value;
    }

    @Override
    public double nextDouble() {
        return source.nextDouble();
    }

    @Override
    public float nextFloat() {
        return (source.nextLong() >>> 40) * 0x1.0p-24f;
    }

    @Override
    public boolean nextBoolean() {
        return source.nextLong() < 0;
    }

    @Override
    public double nextGaussian() {
        double radius = StrictMath.sqrt(2 * nextExponential());
        return radius * StrictMath.cos(2 * Math.PI * nextDouble());
    }

    @Override
    public double nextExponential() {
        return -StrictMath.log(1 - nextDouble());
    }

    @Override
    public void nextBytes(byte[] bytes) {
        for (int i = 0; i < bytes.length; i += Long.BYTES) {
            long bits = source.nextLong();
            for (int j = i; j < Math.min(i + Long.BYTES, bytes.length); j++, bits >>>= Byte.SIZE) {
                bytes[j] = (byte) bits;
            }
        }
    }
}
