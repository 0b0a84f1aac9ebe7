package io.clusterjar.engine.util;

import java.math.MathContext;
import java.math.RoundingMode;

/** Parses and formats numbers like Redis. */
public final class Numbers {
    /** Length limit of the fast path, which keeps the digits of a fraction exact in a double. */
    private static final int PLAIN_MAX_LENGTH = 16;

    private static final double[] POWERS_OF_TEN = {
        1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15
    };
    /** Integral values up to this magnitude are printed in full, larger ones in their shortest form. */
    private static final double MAX_INTEGRAL = 1L << 62;

    private static final byte[] MAX_DIGITS = Bytes.latin1("9223372036854775807");
    private static final byte[] MIN_DIGITS = Bytes.latin1("9223372036854775808");

    private Numbers() {}

    /**
     * Parses a signed 64-bit integer in canonical form, like {@code string2ll}.
     *
     * @throws InvalidNumberException for any other input
     */
    public static long parseLong(byte[] bytes, int offset, int length) {
        if (length == 0 || length > 20) {
            throw InvalidNumberException.INSTANCE;
        }
        int at = offset;
        int end = offset + length;
        boolean negative = bytes[at] == '-';
        if (negative && ++at == end) {
            throw InvalidNumberException.INSTANCE;
        }
        int first = bytes[at];
        if (first == '0' && length == 1) {
            return 0;
        }
        if (first < '1' || first > '9') {
            throw InvalidNumberException.INSTANCE;
        }
        long value = 0; // accumulated as a negative number, which has the larger range
        for (; at < end; at++) {
            int digit = bytes[at] - '0';
            if (digit < 0 || digit > 9 || value < Long.MIN_VALUE / 10) {
                throw InvalidNumberException.INSTANCE;
            }
            value *= 10;
            if (value < Long.MIN_VALUE + digit) {
                throw InvalidNumberException.INSTANCE;
            }
            value -= digit;
        }
        if (!negative && value == Long.MIN_VALUE) {
            throw InvalidNumberException.INSTANCE;
        }
        return negative ? value : -value;
    }

    /** Returns true if {@link #parseLong} would succeed. */
    public static boolean isLong(byte[] bytes, int offset, int length) {
        int at = offset;
        int end = offset + length;
        if (length == 0 || length > 20) {
            return false;
        }
        if (bytes[at] == '-' && ++at == end) {
            return false;
        }
        int digits = end - at;
        if (bytes[at] == '0') {
            return length == 1;
        }
        for (int i = at; i < end; i++) {
            if (bytes[i] < '0' || bytes[i] > '9') {
                return false;
            }
        }
        if (digits != 19) {
            return digits < 19;
        }
        byte[] limit = at == offset ? MAX_DIGITS : MIN_DIGITS;
        return Bytes.compare(bytes, at, 19, limit, 0, 19) <= 0;
    }

    /**
     * Parses like {@code strtod}, including hexadecimal and {@code inf} in any case.
     *
     * @throws InvalidNumberException for leading white space, trailing characters, NaN or a value out of range
     */
    public static double parseDouble(byte[] bytes, int offset, int length) {
        double plain = length > PLAIN_MAX_LENGTH ? Double.NaN : parsePlain(bytes, offset, length);
        return Double.isNaN(plain) ? DoubleText.parse(bytes, offset, length) : plain;
    }

    /**
     * Parses a short decimal without an exponent, or returns NaN for other input. The digits and the power of ten are
     * both exact doubles, so their quotient is correctly rounded.
     */
    private static double parsePlain(byte[] bytes, int offset, int length) {
        int end = offset + length;
        int at = offset < end && bytes[offset] == '-' ? offset + 1 : offset;
        int first = at;
        int dot = -1;
        long digits = 0;
        for (; at < end; at++) {
            byte c = bytes[at];
            if (c >= '0' && c <= '9') {
                digits = digits * 10 + c - '0';
            } else if (c == '.' && dot < 0 && at > first) {
                dot = at;
            } else {
                return Double.NaN;
            }
        }
        if (at == first || dot == end - 1) {
            return Double.NaN;
        }
        double value = dot < 0 ? (double) digits : (double) digits / POWERS_OF_TEN[end - dot - 1];
        return first > offset ? -value : value;
    }

    /** Formats like Redis 7.2: integral values in full, others like {@link #formatShortest}. */
    public static String formatDouble(double value) {
        if (value >= -MAX_INTEGRAL && value <= MAX_INTEGRAL) {
            long integer = (long) value;
            if (integer == value) {
                return integer == 0 && 1 / value < 0 ? "-0" : Long.toString(integer);
            }
        }
        return DoubleText.format(value);
    }

    /** Formats like {@code %.17g} in C. */
    public static String formatDouble17(double value) {
        return DoubleText.formatGeneral(value, new MathContext(17));
    }

    /** Formats like {@code %.*g} in C, which rounds a tie to the even digit. */
    public static String formatGeneral(double value, int digits) {
        return DoubleText.formatGeneral(value, new MathContext(digits, RoundingMode.HALF_EVEN));
    }

    /** Formats with Redis' algorithm, which round-trips and almost always yields the fewest digits. */
    public static String formatShortest(double value) {
        return value == 0 ? formatDouble(value) : DoubleText.format(value);
    }
}
