package io.clusterjar.vectorset;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A {@link Quantization#Q8} vector. It packs four components into each {@code int}, because HotSpot compiles a dot
 * product of ints to SIMD instructions, but not one of bytes. That is about five times faster.
 */
final class ByteVector extends Vector {
    /** The value of a component that equals the range. */
    static final int STEPS = 127;

    private final int dimensions;

    /** The first component of a word is its lowest byte. Zeros fill the last word. */
    private final int[] words;

    ByteVector(byte[] bytes, float norm, float range) {
        super(norm, range);
        dimensions = bytes.length;
        words = new int[Math.ceilDiv(dimensions, Integer.BYTES)];
        ByteBuffer.wrap(Arrays.copyOf(bytes, words.length * Integer.BYTES))
                .order(ByteOrder.LITTLE_ENDIAN)
                .asIntBuffer()
                .get(words);
    }

    @Override
    byte[] bytes() {
        ByteBuffer padded = ByteBuffer.allocate(words.length * Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        padded.asIntBuffer().put(words);
        return Arrays.copyOf(padded.array(), dimensions);
    }

    @Override
    Probe probe() {
        int[] first = unpack(0);
        int[] second = unpack(1);
        int[] third = unpack(2);
        int[] fourth = unpack(3);
        float step = range / STEPS;
        return new Probe() {
            @Override
            public float distanceTo(Vector other) {
                int product = product(((ByteVector) other).words, first, second, third, fourth);
                float cosine = product * (step * (other.range / STEPS));
                return 1 - Math.clamp(cosine, -1f, 1f);
            }

            @Override
            public void distancesTo(Vector[] others, int from, int count, float[] distances) {
                for (int i = 0; i < count; i++) {
                    distances[i] = distanceTo(others[from + i]);
                }
            }
        };
    }

    /** Returns one of the four components of each word. */
    private int[] unpack(int position) {
        int shift = Integer.SIZE - Byte.SIZE * (position + 1);
        int[] components = new int[words.length];
        for (int i = 0; i < words.length; i++) {
            components[i] = words[i] << shift >> 24;
        }
        return components;
    }

    /** Only one side is unpacked in the loop. With both, its body is too large for HotSpot to vectorize. */
    private static int product(int[] words, int[] first, int[] second, int[] third, int[] fourth) {
        int sum = 0;
        for (int i = 0; i < words.length; i++) {
            int word = words[i];
            sum += (word << 24 >> 24) * first[i]
                    + (word << 16 >> 24) * second[i]
                    + (word << 8 >> 24) * third[i]
                    + (word >> 24) * fourth[i];
        }
        return sum;
    }

    @Override
    int preload() {
        int any = words[words.length - 1];
        for (int i = 0; i < words.length; i += WORDS_PER_CACHE_LINE) {
            any |= words[i];
        }
        return any;
    }
}
