package io.clusterjar.vectorset;

import io.clusterjar.engine.util.Bytes;

/**
 * Encodes and compares the vectors of one set. Rounding is visible in replies, so the order of the float operations
 * matters: it reproduces Redis' results wherever Redis uses no SIMD instructions.
 */
record Space(int dimensions, Quantization quantization) {
    static final int MAX_DIMENSIONS = 65_536;

    private static final int Q8_STEPS = 127;

    /** The number of products that are added before they join a running sum. */
    private static final int GROUP = 4;

    int vectorBytes() {
        return switch (quantization) {
            case NOQUANT -> dimensions * Float.BYTES;
            case Q8 -> dimensions;
            case BIN -> (dimensions + Long.SIZE - 1) / Long.SIZE * Long.BYTES;
        };
    }

    Vector encode(float[] values) {
        float norm = norm(values);
        float[] unit = new float[dimensions];
        for (int i = 0; i < dimensions; i++) {
            unit[i] = values[i] / norm;
        }
        float range = quantization == Quantization.Q8 ? range(unit) : 0;
        float scale = range == 0 ? 0 : Q8_STEPS / range;
        byte[] data = new byte[vectorBytes()];
        for (int i = 0; i < dimensions; i++) {
            switch (quantization) {
                case NOQUANT -> Bytes.putIntLe(data, i * Float.BYTES, Float.floatToIntBits(unit[i]));
                case Q8 -> data[i] = (byte) roundAwayFromZero(unit[i] * scale);
                case BIN -> data[i / Byte.SIZE] |= (byte) (unit[i] > 0 ? 1 << (i % Byte.SIZE) : 0);
            }
        }
        return new Vector(data, norm, range);
    }

    /** Returns the Euclidean length, or 1 instead of 0. */
    private static float norm(float[] v) {
        float sum = 0;
        int i = 0;
        for (; i + GROUP <= v.length; i += GROUP) {
            sum += v[i] * v[i] + v[i + 1] * v[i + 1] + v[i + 2] * v[i + 2] + v[i + 3] * v[i + 3];
        }
        for (; i < v.length; i++) {
            sum += v[i] * v[i];
        }
        return sum == 0 ? 1 : (float) Math.sqrt(sum);
    }

    private static float range(float[] values) {
        float range = 0;
        for (float value : values) {
            if (Math.abs(value) > range) {
                range = Math.abs(value);
            }
        }
        return range;
    }

    private static int roundAwayFromZero(float value) {
        return value < 0 ? -Math.round(-value) : Math.round(value);
    }

    /** Approximates the original values. A binary vector has only 1 and -1. */
    float[] decode(Vector vector) {
        float[] values = new float[dimensions];
        for (int i = 0; i < dimensions; i++) {
            values[i] = switch (quantization) {
                case NOQUANT -> floatAt(vector.data, i) * vector.norm;
                case Q8 -> vector.data[i] * vector.range / Q8_STEPS * vector.norm;
                case BIN -> (vector.data[i / Byte.SIZE] >> (i % Byte.SIZE) & 1) == 0 ? -1 : 1;
            };
        }
        return values;
    }

    /** Returns the cosine distance, from 0 for the same direction to 2 for the opposite one. */
    float distance(Vector a, Vector b) {
        return switch (quantization) {
            case NOQUANT -> 1 - floatProduct(a.data, b.data);
            case Q8 -> 1 - byteProduct(a, b);
            case BIN -> differingBits(a.data, b.data) * 2f / dimensions;
        };
    }

    private float floatProduct(byte[] a, byte[] b) {
        float even = 0;
        float odd = 0;
        int i = 0;
        for (; i + 2 * GROUP <= dimensions; i += 2 * GROUP) {
            even += groupProduct(a, b, i);
            odd += groupProduct(a, b, i + GROUP);
        }
        for (; i < dimensions; i++) {
            even += floatAt(a, i) * floatAt(b, i);
        }
        return even + odd;
    }

    private static float groupProduct(byte[] a, byte[] b, int i) {
        return floatAt(a, i) * floatAt(b, i)
                + floatAt(a, i + 1) * floatAt(b, i + 1)
                + floatAt(a, i + 2) * floatAt(b, i + 2)
                + floatAt(a, i + 3) * floatAt(b, i + 3);
    }

    private static float byteProduct(Vector a, Vector b) {
        int sum = 0;
        for (int i = 0; i < a.data.length; i++) {
            sum += a.data[i] * b.data[i];
        }
        float scale = (a.range / Q8_STEPS) * (b.range / Q8_STEPS);
        return Math.max(-1, Math.min(1, sum * scale));
    }

    private static int differingBits(byte[] a, byte[] b) {
        int count = 0;
        for (int i = 0; i < a.length; i += Long.BYTES) {
            count += Long.bitCount(Bytes.longLe(a, i) ^ Bytes.longLe(b, i));
        }
        return count;
    }

    static float floatAt(byte[] floats, int index) {
        return Float.intBitsToFloat(Bytes.intLe(floats, index * Float.BYTES));
    }
}
