package io.clusterjar.vectorset;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** A {@link Quantization#BIN} vector. */
final class BitVector extends Vector {
    private final int dimensions;
    private final long[] words;

    BitVector(byte[] bytes, int dimensions, float norm, float range) {
        super(norm, range);
        this.dimensions = dimensions;
        words = new long[bytes.length / Long.BYTES];
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asLongBuffer().get(words);
    }

    @Override
    byte[] bytes() {
        ByteBuffer bytes = ByteBuffer.allocate(words.length * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        bytes.asLongBuffer().put(words);
        return bytes.array();
    }

    @Override
    Probe probe() {
        return new Probe() {
            @Override
            public float distanceTo(Vector other) {
                return differingBits(words, ((BitVector) other).words) * 2f / dimensions;
            }

            @Override
            public void distancesTo(Vector[] others, int from, int count, float[] distances) {
                for (int i = 0; i < count; i++) {
                    distances[i] = distanceTo(others[from + i]);
                }
            }
        };
    }

    private static int differingBits(long[] a, long[] b) {
        int count = 0;
        for (int i = 0; i < a.length; i++) {
            count += Long.bitCount(a[i] ^ b[i]);
        }
        return count;
    }

    @Override
    int preload() {
        return 0; // Usually in the cache line of the object or the next one.
    }
}
