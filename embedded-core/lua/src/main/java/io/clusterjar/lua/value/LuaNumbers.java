package io.clusterjar.lua.value;

import io.clusterjar.lua.math.Exponentials;
import org.jspecify.annotations.Nullable;

/** Converts Lua numbers to and from strings and integers, with the results of C on x86-64. */
public final class LuaNumbers {
    /**
     * The default NaN of x86, as produced by {@code 0/0}. Its sign bit is set and appears in formatted output. Java
     * does not guarantee the sign of a NaN, but preserves it when the value is only copied.
     */
    public static final double NEGATIVE_NAN = Double.longBitsToDouble(0xfff8000000000000L);

    private static final int PRECISION = 14;
    private static final double INTEGER_FORMAT_LIMIT = 1e14;
    private static final int MAX_TEXT = 24;

    private static final LuaString MINUS_ZERO = LuaString.of("-0");
    private static final LuaString INFINITE = LuaString.of("inf");
    private static final LuaString MINUS_INFINITE = LuaString.of("-inf");
    private static final LuaString NAN = LuaString.of("nan");
    private static final LuaString MINUS_NAN = LuaString.of("-nan");

    private LuaNumbers() {}

    /** Formats a number like {@code %.14g}. */
    public static LuaString text(double value) {
        int small = (int) value;
        if (small == value && small > 0) {
            return positiveText(small);
        }
        long integer = (long) value;
        if (integer == value && Math.abs(value) < INTEGER_FORMAT_LIMIT) {
            return integer == 0 && 1 / value < 0 ? MINUS_ZERO : text(integer);
        } else if (Double.isNaN(value)) {
            return Double.doubleToRawLongBits(value) < 0 ? MINUS_NAN : NAN;
        } else if (Double.isInfinite(value)) {
            return value < 0 ? MINUS_INFINITE : INFINITE;
        }
        byte[] out = new byte[MAX_TEXT];
        int at = 0;
        if (value < 0) {
            out[at++] = '-';
        }
        int end = PrintfNumbers.general(value, PRECISION, false, out, at);
        return LuaString.copyOf(out, 0, end);
    }

    /** Avoids {@code long} division, which is a call into the JVM until the optimising compiler has run. */
    private static LuaString positiveText(int integer) {
        int length = 1;
        for (long limit = 10; integer >= limit; limit *= 10) {
            length++;
        }
        byte[] out = new byte[length];
        int rest = integer;
        for (int at = length - 1; at >= 0; at--) {
            int next = rest / 10;
            out[at] = (byte) ('0' + rest - next * 10);
            rest = next;
        }
        return LuaString.of(out);
    }

    private static LuaString text(long integer) {
        long rest = Math.abs(integer);
        int length = integer < 0 ? 2 : 1;
        for (long limit = 10; rest >= limit; limit *= 10) {
            length++;
        }
        byte[] out = new byte[length];
        int at = length;
        do {
            long next = rest / 10;
            out[--at] = (byte) ('0' + (rest - next * 10));
            rest = next;
        } while (rest != 0);
        if (integer < 0) {
            out[0] = '-';
        }
        return LuaString.of(out);
    }

    /**
     * Parses a string like {@code tonumber}, or returns null. Accepts the syntax of {@code strtod}, including
     * hexadecimal and {@code inf}. A NUL ends the string.
     */
    public static @Nullable Double parse(LuaString text) {
        return NumberReader.parse(text.bytes());
    }

    /** Computes C's {@code pow}: 1 to any power is 1, and so is -1 to an infinite power. */
    public static double power(double a, double b) {
        if (b == 2) {
            return a * a;
        }
        double result = Exponentials.pow(a, b);
        if (!Double.isNaN(result)) {
            return result;
        }
        if (a == 1 || a == -1 && Double.isInfinite(b)) {
            return 1;
        } else if (Double.isNaN(a)) {
            return Math.abs(b % 2) == 1 ? Double.NaN : a; // an odd power also flips the sign of NaN
        }
        return Double.isNaN(b) ? b : NEGATIVE_NAN;
    }

    /** Casts like {@code (long) value} in C. Values out of range become {@code Long.MIN_VALUE}. */
    public static long toLong(double value) {
        return value >= -0x1p63 && value < 0x1p63 ? (long) value : Long.MIN_VALUE;
    }

    /** Casts like {@code (unsigned long) value} in C. Negative values wrap modulo 2^64. */
    public static long toUnsigned(double value) {
        return value >= 0x1p63 ? toLong(value - 0x1p63) ^ Long.MIN_VALUE : toLong(value);
    }

    /** Casts like {@code (int) value} in C. Values out of range become {@code Integer.MIN_VALUE}. */
    public static int toInt(double value) {
        return value > -0x1p31 - 1 && value < 0x1p31 ? (int) value : Integer.MIN_VALUE;
    }

    /** Returns the double nearest to an unsigned integer. */
    public static double fromUnsigned(long value) {
        return value >= 0 ? value : ((value >>> 1) | (value & 1)) * 2.0;
    }
}
