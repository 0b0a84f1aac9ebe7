package io.clusterjar.engine.util;

import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * An x86 {@code long double} with a 64-bit mantissa. {@code INCRBYFLOAT} and {@code HINCRBYFLOAT} compute with this
 * precision, which is visible in their results.
 */
public final class LongDouble {
    /** Longer input is rejected. */
    public static final int MAX_LENGTH = 5 * 1024;

    private static final int MANTISSA_BITS = 64;
    private static final int MAX_EXPONENT = 16383;
    /** Exponent of the smallest subnormal number. */
    private static final int MIN_EXPONENT = -16445;

    private static final int FRACTION_DIGITS = 17;
    /** Larger decimal exponents are out of range for any mantissa. */
    private static final int MAX_DECIMAL_EXPONENT = 20_000;

    private static final BigInteger FRACTION_UNITS = BigInteger.TEN.pow(FRACTION_DIGITS);

    private static final LongDouble ZERO = new LongDouble(BigInteger.ZERO, 0, false);
    private static final LongDouble INFINITE = new LongDouble(BigInteger.ZERO, 0, true);

    /** The largest finite value. */
    public static final LongDouble MAX_VALUE = new LongDouble(
            BigInteger.ONE.shiftLeft(MANTISSA_BITS).subtract(BigInteger.ONE), MAX_EXPONENT + 1 - MANTISSA_BITS, false);

    // The value is mantissa * 2^exponent. In decimal, extreme values would have thousands of digits.
    private final BigInteger mantissa;
    private final int exponent;
    private final boolean infinite;

    private LongDouble(BigInteger mantissa, int exponent, boolean infinite) {
        this.mantissa = mantissa;
        this.exponent = exponent;
        this.infinite = infinite;
    }

    /**
     * Parses like {@code strtold}, but rejects leading white space and NaN.
     *
     * @throws InvalidNumberException if the input is invalid
     */
    public static LongDouble parse(byte[] bytes, int offset, int length) {
        if (length == 0 || length > MAX_LENGTH) {
            throw InvalidNumberException.INSTANCE;
        }
        String text = Bytes.text(bytes, offset, length);
        boolean negative = text.charAt(0) == '-';
        String body = negative || text.charAt(0) == '+' ? text.substring(1) : text;
        if (body.equalsIgnoreCase("inf") || body.equalsIgnoreCase("infinity")) {
            return INFINITE;
        }
        if (body.startsWith("0x") || body.startsWith("0X")) {
            // Hexadecimal input is limited to the 53 bits of a double; more would need a separate parser.
            return round(new BigDecimal(DoubleText.parse(bytes, offset, length)));
        }
        boolean nonZero = DoubleText.checkDecimal(body);
        if (!nonZero) {
            return ZERO;
        }
        BigDecimal value;
        try {
            value = new BigDecimal(body);
        } catch (NumberFormatException _) { // the exponent exceeds 32 bits
            throw InvalidNumberException.INSTANCE;
        }
        if (Math.abs((long) value.precision() - value.scale()) > MAX_DECIMAL_EXPONENT) {
            throw InvalidNumberException.INSTANCE;
        }
        LongDouble rounded = round(negative ? value.negate() : value);
        if (rounded.overflows() || rounded.underflows()) {
            throw InvalidNumberException.INSTANCE;
        }
        return rounded;
    }

    /** Returns the rounded sum, which is infinite if an operand is infinite or the sum overflows. */
    public LongDouble plus(LongDouble other) {
        if (infinite || other.infinite) {
            return INFINITE;
        }
        int unit = Math.min(exponent, other.exponent);
        BigInteger exact = mantissa.shiftLeft(exponent - unit).add(other.mantissa.shiftLeft(other.exponent - unit));
        LongDouble sum = round(exact, BigInteger.ONE, unit);
        return sum.overflows() ? INFINITE : sum;
    }

    /** Returns the negated value. Only this method produces a negative infinity. */
    public LongDouble negate() {
        if (infinite) {
            return mantissa.signum() < 0 ? INFINITE : new LongDouble(BigInteger.ONE.negate(), 0, true);
        }
        return new LongDouble(mantissa.negate(), exponent, false);
    }

    public boolean isGreaterThan(LongDouble other) {
        if (infinite || other.infinite) {
            return infinitySign() > other.infinitySign();
        }
        int unit = Math.min(exponent, other.exponent);
        return mantissa.shiftLeft(exponent - unit).compareTo(other.mantissa.shiftLeft(other.exponent - unit)) > 0;
    }

    private int infinitySign() {
        return !infinite ? 0 : mantissa.signum() < 0 ? -1 : 1;
    }

    public boolean isFinite() {
        return !infinite;
    }

    /**
     * Returns the nearest double, or an infinity on overflow. A parsed or computed infinity has no sign and converts
     * to positive infinity.
     */
    public double toDouble() {
        int size = mantissa.bitLength() + exponent;
        if (infinite || size > Double.MAX_EXPONENT + 1) {
            return mantissa.signum() < 0 ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
        } else if (size < Double.MIN_EXPONENT - Double.SIZE) {
            return mantissa.signum() < 0 ? -0.0 : 0.0;
        }
        return toBigDecimal().doubleValue();
    }

    /** Returns the exact value, which must be finite. */
    public BigDecimal toBigDecimal() {
        return exponent >= 0
                ? new BigDecimal(mantissa.shiftLeft(exponent))
                : new BigDecimal(mantissa).divide(new BigDecimal(BigInteger.ONE.shiftLeft(-exponent)));
    }

    /** Formats like {@code %.17Lf}, without trailing zeros in the fraction. */
    @Override
    public String toString() {
        if (infinite) {
            return "inf";
        }
        if (exponent >= 0) {
            return mantissa.shiftLeft(exponent).toString();
        }
        BigInteger units = divideRounded(mantissa.abs().multiply(FRACTION_UNITS), BigInteger.ONE.shiftLeft(-exponent));
        return units.signum() == 0
                ? "0"
                : new BigDecimal(mantissa.signum() < 0 ? units.negate() : units, FRACTION_DIGITS)
                        .stripTrailingZeros()
                        .toPlainString();
    }

    private boolean overflows() {
        return mantissa.bitLength() + exponent > MAX_EXPONENT + 1;
    }

    /** Returns true if the value rounds to zero as a {@code long double}. */
    private boolean underflows() {
        return mantissa.bitLength() + exponent < MIN_EXPONENT;
    }

    /** Rounds to a 64-bit mantissa, ties to even. */
    private static LongDouble round(BigDecimal exact) {
        BigInteger digits = exact.unscaledValue();
        int scale = exact.scale();
        return scale <= 0
                ? round(digits.multiply(BigInteger.TEN.pow(-scale)), BigInteger.ONE, 0)
                : round(digits, BigInteger.TEN.pow(scale), 0);
    }

    /** Rounds {@code numerator / denominator * 2^exponent}. */
    private static LongDouble round(BigInteger numerator, BigInteger denominator, int exponent) {
        if (numerator.signum() == 0) {
            return ZERO;
        }
        BigInteger size = numerator.abs();
        int bits = size.bitLength() - denominator.bitLength(); // bit length of the quotient, or one less
        if (!isLess(size, denominator, bits)) {
            bits++;
        }
        int shift = bits - MANTISSA_BITS;
        BigInteger mantissa = shift >= 0
                ? divideRounded(size, denominator.shiftLeft(shift))
                : divideRounded(size.shiftLeft(-shift), denominator);
        return new LongDouble(numerator.signum() < 0 ? mantissa.negate() : mantissa, exponent + shift, false);
    }

    private static boolean isLess(BigInteger size, BigInteger denominator, int shift) {
        return shift >= 0
                ? size.compareTo(denominator.shiftLeft(shift)) < 0
                : size.shiftLeft(-shift).compareTo(denominator) < 0;
    }

    /** Divides positive numbers and rounds to the nearest integer, ties to even. */
    private static BigInteger divideRounded(BigInteger numerator, BigInteger denominator) {
        BigInteger[] parts = numerator.divideAndRemainder(denominator);
        int half = parts[1].shiftLeft(1).compareTo(denominator);
        return half > 0 || (half == 0 && parts[0].testBit(0)) ? parts[0].add(BigInteger.ONE) : parts[0];
    }
}
