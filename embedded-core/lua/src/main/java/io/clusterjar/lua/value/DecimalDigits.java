package io.clusterjar.lua.value;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;

/**
 * Computes the decimal digits of a double, rounded like C's {@code printf}: from the exact value, ties to even.
 *
 * <p>One multiplication by a 64-bit power of ten almost always suffices. {@link BigDecimal} is used if its error could
 * affect the rounding, or for more than 17 digits.
 */
final class DecimalDigits {
    /** The digits that fit in a long with bits to spare for the fraction. */
    private static final int MAX_FAST_DIGITS = 17;

    private static final int MIN_POWER = -310;
    private static final int MAX_POWER = 345;
    /** Powers of ten up to this have at most 64 significant bits. */
    private static final int MAX_EXACT_POWER = 27;

    private static final int MANTISSA_BITS = 52;
    private static final int EXPONENT_BIAS = 1075;
    private static final int EXPONENT_MASK = 0x7ff;
    /** Returned when the fast path cannot determine the rounding. */
    private static final long UNCERTAIN = -1;

    private static final long[] TENS = new long[19];
    /** The upper 64 bits of each power of ten. */
    private static final long[] POWERS = new long[MAX_POWER - MIN_POWER + 1];

    static {
        TENS[0] = 1;
        for (int i = 1; i < TENS.length; i++) {
            TENS[i] = TENS[i - 1] * 10;
        }
        BigInteger power = BigInteger.ONE;
        for (int i = 0; i <= MAX_POWER; i++) {
            int bits = power.bitLength();
            // shifts left if the distance is negative
            POWERS[i - MIN_POWER] = power.shiftRight(bits - Long.SIZE).longValue();
            if (i > 0 && i <= -MIN_POWER) {
                POWERS[-i - MIN_POWER] = BigInteger.ONE
                        .shiftLeft(bits + Long.SIZE - 1)
                        .divide(power)
                        .longValue();
            }
            power = power.multiply(BigInteger.TEN);
        }
    }

    private DecimalDigits() {}

    /**
     * Writes the first {@code count} significant digits of a finite value, ignoring its sign.
     *
     * @return the decimal exponent of the first digit
     */
    static int significant(double value, int count, byte[] digits) {
        double magnitude = Math.abs(value);
        if (magnitude == 0) {
            java.util.Arrays.fill(digits, 0, count, (byte) '0');
            return 0;
        }
        if (count <= MAX_FAST_DIGITS) {
            int exponent = estimateExponent(magnitude);
            long scaled = scaled(magnitude, count - 1 - exponent);
            if (scaled >= TENS[count]) {
                exponent++;
                scaled = scaled(magnitude, count - 1 - exponent);
            }
            if (scaled != UNCERTAIN) {
                put(scaled, count, digits);
                return exponent;
            }
        }
        BigDecimal exact = new BigDecimal(magnitude).round(new MathContext(count, RoundingMode.HALF_EVEN));
        byte[] all = Latin1.bytes(exact.unscaledValue().toString());
        int known = Math.min(all.length, count);
        System.arraycopy(all, 0, digits, 0, known);
        java.util.Arrays.fill(digits, known, count, (byte) '0');
        return exact.precision() - exact.scale() - 1;
    }

    /**
     * Returns the digits of a finite value to {@code places} decimal places, with at least one integer digit and no
     * sign.
     */
    static byte[] toPlaces(double value, int places) {
        double magnitude = Math.abs(value);
        long scaled =
                magnitude < TENS[MAX_FAST_DIGITS] && places <= MAX_FAST_DIGITS ? scaled(magnitude, places) : UNCERTAIN;
        if (scaled != UNCERTAIN) {
            int count = places + 1;
            while (count < TENS.length && scaled >= TENS[count]) {
                count++;
            }
            byte[] digits = new byte[count];
            put(scaled, count, digits);
            return digits;
        }
        byte[] all = Latin1.bytes(new BigDecimal(magnitude)
                .setScale(places, RoundingMode.HALF_EVEN)
                .unscaledValue()
                .toString());
        if (all.length > places) {
            return all;
        }
        byte[] digits = new byte[places + 1];
        java.util.Arrays.fill(digits, (byte) '0');
        System.arraycopy(all, 0, digits, digits.length - all.length, all.length);
        return digits;
    }

    /** Writes a number as {@code count} digits with leading zeros. */
    private static void put(long number, int count, byte[] digits) {
        long rest = number;
        for (int i = count - 1; i >= 0; i--) {
            long next = rest / 10;
            digits[i] = (byte) ('0' + (rest - next * 10));
            rest = next;
        }
    }

    /** Returns the decimal exponent of the first digit, or one less. */
    private static int estimateExponent(double magnitude) {
        long bits = Double.doubleToRawLongBits(magnitude);
        int exponent = (int) (bits >>> MANTISSA_BITS);
        int power = exponent == 0
                ? Long.SIZE - Long.numberOfLeadingZeros(bits) - EXPONENT_BIAS
                : exponent + MANTISSA_BITS - EXPONENT_BIAS;
        return (int) (power * 1_292_913_986L >> Integer.SIZE); // log10(2)
    }

    /** Returns {@code magnitude * 10^power} rounded to an integer of at most 18 digits, or {@link #UNCERTAIN}. */
    private static long scaled(double magnitude, int power) {
        if (magnitude == 0) {
            return 0;
        }
        long bits = Double.doubleToRawLongBits(magnitude);
        int exponent = (int) (bits >>> MANTISSA_BITS) & EXPONENT_MASK;
        long mantissa = bits & (1L << MANTISSA_BITS) - 1;
        if (exponent == 0) {
            exponent = 1;
        } else {
            mantissa |= 1L << MANTISSA_BITS;
        }
        int zeros = Long.numberOfLeadingZeros(mantissa);
        mantissa <<= zeros;
        long factor = POWERS[power - MIN_POWER];
        int factorExponent = (power * 217_706 >> 16) - (Long.SIZE - 1); // log2(10)
        int fractionBits = -(exponent - EXPONENT_BIAS - zeros + factorExponent + Long.SIZE);
        if (fractionBits > Long.SIZE + 1) {
            return 0; // less than a quarter
        } else if (fractionBits < 3 || fractionBits >= Long.SIZE) {
            return UNCERTAIN;
        }
        // the exact product exceeds this by less than 2
        long product = Math.unsignedMultiplyHigh(mantissa, factor);
        long integral = product >>> fractionBits;
        long fraction = product & (1L << fractionBits) - 1;
        long half = 1L << fractionBits - 1;
        if (power >= 0 && power <= MAX_EXACT_POWER) {
            boolean roundUp = fraction > half || fraction == half && (mantissa * factor != 0 || (integral & 1) != 0);
            return roundUp ? integral + 1 : integral;
        } else if (fraction > half) {
            return integral + 1;
        }
        return fraction <= half - 2 ? integral : UNCERTAIN;
    }
}
