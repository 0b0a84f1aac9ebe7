package io.clusterjar.vectorset;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A {@link Quantization#NOQUANT} vector. A dot product adds in the order that Redis uses without SIMD instructions,
 * because the rounding is visible in scores: first within groups of four, then the even and the odd groups.
 *
 * <p>Each position of a group has its own array, so that HotSpot computes the groups' sums with SIMD instructions.
 */
final class FloatVector extends Vector {
    private static final int GROUP = 4;
    private static final float[] NONE = {};

    private final float[] first;
    private final float[] second;
    private final float[] third;
    private final float[] fourth;

    /** The components after the last pair of groups. */
    private final float[] rest;

    FloatVector(byte[] bytes, float norm, float range) {
        super(norm, range);
        int dimensions = bytes.length / Float.BYTES;
        int groups = dimensions / (2 * GROUP) * 2;
        first = select(bytes, 0, GROUP, groups);
        second = select(bytes, 1, GROUP, groups);
        third = select(bytes, 2, GROUP, groups);
        fourth = select(bytes, 3, GROUP, groups);
        rest = select(bytes, groups * GROUP, 1, dimensions - groups * GROUP);
    }

    private static float[] select(byte[] bytes, int from, int stride, int count) {
        float[] components = count == 0 ? NONE : new float[count];
        for (int i = 0; i < count; i++) {
            components[i] = Space.floatAt(bytes, from + i * stride);
        }
        return components;
    }

    @Override
    byte[] bytes() {
        ByteBuffer bytes = ByteBuffer.allocate((first.length * GROUP + rest.length) * Float.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN);
        for (int i = 0; i < first.length; i++) {
            bytes.putFloat(first[i]).putFloat(second[i]).putFloat(third[i]).putFloat(fourth[i]);
        }
        for (float component : rest) {
            bytes.putFloat(component);
        }
        return bytes.array();
    }

    @Override
    Probe probe() {
        float[] sums = new float[first.length];
        return new Probe() {
            @Override
            public float distanceTo(Vector other) {
                return 1 - product((FloatVector) other, sums);
            }

            @Override
            public void distancesTo(Vector[] others, int from, int count, float[] distances) {
                for (int i = 0; i < count; i++) {
                    distances[i] = distanceTo(others[from + i]);
                }
            }
        };
    }

    private float product(FloatVector other, float[] sums) {
        multiply(first, other.first, second, other.second, sums);
        multiplyAndAdd(third, other.third, fourth, other.fourth, sums);
        float even = 0;
        float odd = 0;
        for (int i = 0; i < sums.length - 1; i += 2) {
            even += sums[i];
            odd += sums[i + 1];
        }
        for (int i = 0; i < rest.length; i++) {
            even += rest[i] * other.rest[i];
        }
        return even + odd;
    }

    // One loop over all eight arrays would be too large for HotSpot to vectorize.

    private static void multiply(float[] a, float[] b, float[] c, float[] d, float[] sums) {
        for (int i = 0; i < sums.length; i++) {
            sums[i] = a[i] * b[i] + c[i] * d[i];
        }
    }

    private static void multiplyAndAdd(float[] a, float[] b, float[] c, float[] d, float[] sums) {
        for (int i = 0; i < sums.length; i++) {
            sums[i] = sums[i] + a[i] * b[i] + c[i] * d[i];
        }
    }

    @Override
    int preload() {
        int any = 0;
        for (int i = 0; i < first.length; i += WORDS_PER_CACHE_LINE) {
            any |= Float.floatToRawIntBits(first[i] + second[i] + third[i] + fourth[i]);
        }
        return any;
    }
}
