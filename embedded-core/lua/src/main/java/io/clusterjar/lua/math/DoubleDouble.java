package io.clusterjar.lua.math;

/**
 * A number with about 106 significant bits: the sum of the nearest double and a remainder. The arithmetic is Dekker's.
 * It does not use {@link Math#fma}, which is very slow on a processor without that instruction.
 */
record DoubleDouble(double high, double low) {
    /** 2^27 + 1, which splits a double into two halves. */
    private static final double SPLITTER = 0x1.0p27 + 1;

    static DoubleDouble of(double value) {
        return new DoubleDouble(value, 0);
    }

    /** Returns the exact sum of two doubles, of which the first is zero or has the larger magnitude. */
    static DoubleDouble sum(double large, double small) {
        double sum = large + small;
        return new DoubleDouble(sum, small - (sum - large));
    }

    /** Returns the rounding error of {@code sum = a + b}. */
    static double sumError(double a, double b, double sum) {
        double part = sum - a;
        return (a - (sum - part)) + (b - part);
    }

    /** Returns the rounding error of {@code product = a * b}. Both factors must be below 2^996. */
    static double productError(double a, double b, double product) {
        double aSplit = a * SPLITTER;
        double aHigh = aSplit - (aSplit - a);
        double aLow = a - aHigh;
        double bSplit = b * SPLITTER;
        double bHigh = bSplit - (bSplit - b);
        double bLow = b - bHigh;
        return aLow * bLow - (product - aHigh * bHigh - aLow * bHigh - aHigh * bLow);
    }

    DoubleDouble negate() {
        return new DoubleDouble(-high, -low);
    }

    DoubleDouble plus(DoubleDouble other) {
        double sum = high + other.high;
        return sum(sum, sumError(high, other.high, sum) + low + other.low);
    }

    DoubleDouble times(DoubleDouble other) {
        double product = high * other.high;
        return sum(product, productError(high, other.high, product) + high * other.low + low * other.high);
    }

    DoubleDouble dividedBy(DoubleDouble other) {
        double quotient = high / other.high;
        double product = quotient * other.high;
        double rest = high - product - productError(quotient, other.high, product) + low - quotient * other.low;
        return sum(quotient, rest / other.high);
    }
}
