package io.clusterjar.search.vector;

import io.clusterjar.engine.util.Bytes;

/** The type of a vector's elements, and their little-endian encoding in a blob. */
public enum ElementType {
    FLOAT32(4),
    FLOAT64(8),
    FLOAT16(2),
    BFLOAT16(2),
    INT8(1),
    UINT8(1);

    private static final int HALF_SIGN = 0x8000;
    private static final int HALF_INFINITY = 0x7c00;
    private static final int HALF_NAN = 0x7e00;
    private static final int HALF_FRACTION_BITS = 10;
    private static final int HALF_MIN_EXPONENT = -14;

    private final int sizeBytes;

    ElementType(int sizeBytes) {
        this.sizeBytes = sizeBytes;
    }

    int sizeBytes() {
        return sizeBytes;
    }

    boolean isInteger() {
        return this == INT8 || this == UINT8;
    }

    double read(byte[] blob, int index) {
        int at = index * sizeBytes;
        return switch (this) {
            case FLOAT32 -> Float.intBitsToFloat(Bytes.intLe(blob, at));
            case FLOAT64 -> Double.longBitsToDouble(Bytes.longLe(blob, at));
            case FLOAT16 -> Float.float16ToFloat((short) Bytes.shortLe(blob, at));
            case BFLOAT16 -> Float.intBitsToFloat(Bytes.shortLe(blob, at) << 16);
            case INT8 -> blob[at];
            case UINT8 -> blob[at] & 0xff;
        };
    }

    /** Stores an element. Floating-point types round to the nearest value, and integer types keep the low byte. */
    void write(byte[] blob, int index, double value) {
        int at = index * sizeBytes;
        switch (this) {
            case FLOAT32 -> Bytes.putIntLe(blob, at, Float.floatToIntBits((float) value));
            case FLOAT64 -> Bytes.putLongLe(blob, at, Double.doubleToLongBits(value));
            case FLOAT16 -> Bytes.putShortLe(blob, at, toHalf(value));
            case BFLOAT16 -> {
                int bits = Float.floatToIntBits((float) value);
                Bytes.putShortLe(blob, at, (bits + 0x7fff + ((bits >>> 16) & 1)) >>> 16);
            }
            case INT8, UINT8 -> blob[at] = (byte) (long) value;
        }
    }

    /** Rounds once. {@link Float#floatToFloat16} would round to a float first. */
    private static int toHalf(double value) {
        if (Double.isNaN(value)) {
            return HALF_NAN;
        }
        int exponent = Math.max(HALF_MIN_EXPONENT, Math.getExponent(value));
        double significand = Math.rint(Math.scalb(Math.abs(value), HALF_FRACTION_BITS - exponent));
        int magnitude =
                (int) Math.min(HALF_INFINITY, ((exponent - HALF_MIN_EXPONENT) << HALF_FRACTION_BITS) + significand);
        return Double.doubleToLongBits(value) < 0 ? magnitude | HALF_SIGN : magnitude;
    }
}
