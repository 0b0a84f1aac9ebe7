package io.clusterjar.vectorset;

import io.clusterjar.engine.util.Bytes;

/**
 * Encodes and decodes the vectors of one set. Rounding is visible in replies, so the order of the float operations
 * matters: it reproduces Redis' results wherever Redis uses no SIMD instructions.
 */
record Space(int dimensions, Quantization quantization) {
    static final int MAX_DIMENSIONS = 65_536;

    /** The number of products that are added before they join a running sum. */
    private static final int GROUP = 4;

    int vectorBytes() {
        return switch (quantization) {
            case NOQUANT -> dimensions * Float.BYTES;
            case Q8 -> dimensions;
            case BIN -> Math.ceilDiv(dimensions, Long.SIZE) * Long.BYTES;
        };
    }

    Vector encode(float[] values) {
        float norm = norm(values);
        float[] unit = new float[dimensions];
        for (int i = 0; i < dimensions; i++) {
            unit[i] = values[i] / norm;
        }
        float range = quantization == Quantization.Q8 ? range(unit) : 0;
        float scale = range == 0 ? 0 : ByteVector.STEPS / range;
        byte[] data = new byte[vectorBytes()];
        for (int i = 0; i < dimensions; i++) {
            switch (quantization) {
                case NOQUANT -> Bytes.putIntLe(data, i * Float.BYTES, Float.floatToIntBits(unit[i]));
                case Q8 -> data[i] = (byte) roundAwayFromZero(unit[i] * scale);
                case BIN -> data[i / Byte.SIZE] |= (byte) (unit[i] > 0 ? 1 << (i % Byte.SIZE) : 0);
            }
        }
        return vectorOf(data, norm, range);
    }

    /** Creates a vector from {@link #vectorBytes} bytes in the format of the quantization. */
    Vector vectorOf(byte[] data, float norm, float range) {
        return switch (quantization) {
            case NOQUANT -> new FloatVector(data, norm, range);
            case Q8 -> new ByteVector(data, norm, range);
            case BIN -> new BitVector(data, dimensions, norm, range);
        };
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
        byte[] data = vector.bytes();
        float[] values = new float[dimensions];
        for (int i = 0; i < dimensions; i++) {
            values[i] = switch (quantization) {
                case NOQUANT -> floatAt(data, i) * vector.norm;
                case Q8 -> data[i] * vector.range / ByteVector.STEPS * vector.norm;
                case BIN -> (data[i / Byte.SIZE] >> (i % Byte.SIZE) & 1) == 0 ? -1 : 1;
            };
        }
        return values;
    }

    static float floatAt(byte[] floats, int index) {
        return Float.intBitsToFloat(Bytes.intLe(floats, index * Float.BYTES));
    }
}
