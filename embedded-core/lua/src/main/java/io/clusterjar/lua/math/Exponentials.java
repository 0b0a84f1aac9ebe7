package io.clusterjar.lua.math;

/**
 * The exponential function, the natural logarithm and powers. Each reduces its argument to a table entry and a small
 * rest, evaluates a short series for the rest with about 70 bits of precision, and rounds once.
 *
 * <p>Special cases are those of {@link StrictMath}.
 */
public final class Exponentials {
    /** Table entries per doubling of an exponential, and per unit of a logarithm's argument. */
    private static final int STEPS = 128;

    private static final DoubleDouble LN_2 = new DoubleDouble(0x1.62e42fefa39efp-1, 0x1.abc9e3b39803fp-56);
    private static final DoubleDouble EXPONENT_STEP = LN_2.dividedBy(DoubleDouble.of(STEPS));

    /** Beyond this magnitude of its argument, an exponential is zero or infinite. */
    private static final double MAX_EXPONENT = 746;

    private static final int MANTISSA_BITS = 52;
    /** Every integer below this is a double. */
    private static final long EXACT_INTEGERS = 1L << (MANTISSA_BITS + 1);
    /** The terms of the series that fill the tables. Further terms are below 2^-106. */
    private static final int TABLE_TERMS = 21;

    /** 2^(i / STEPS). */
    private static final DoubleDouble[] POWERS = powersOfTwo();
    /** The logarithm of i / STEPS, from 0.75 to 1.5. */
    private static final DoubleDouble[] LOGARITHMS = logarithms();

    private Exponentials() {}

    public static double exp(double x) {
        return Double.isNaN(x) ? x : exp(x, 0);
    }

    public static double log(double x) {
        return x > 0 && Double.isFinite(x) ? preciseLog(x).high() : StrictMath.log(x);
    }

    public static double pow(double base, double exponent) {
        boolean integral = exponent == Math.rint(exponent);
        if (base == 0 || !Double.isFinite(base) || !Double.isFinite(exponent) || (base < 0 && !integral)) {
            return StrictMath.pow(base, exponent);
        } else if (base < 0) {
            return isOdd(exponent) ? -pow(-base, exponent) : pow(-base, exponent);
        } else if (exponent == 0.5) {
            return Math.sqrt(base);
        }
        double exact = integral ? integerPower(base, exponent) : Double.NaN;
        if (!Double.isNaN(exact)) {
            return exact;
        }
        DoubleDouble log = preciseLog(base);
        double product = exponent * log.high();
        return exp(product, DoubleDouble.productError(exponent, log.high(), product) + exponent * log.low());
    }

    private static boolean isOdd(double integer) {
        return Math.abs(integer) < (double) EXACT_INTEGERS && ((long) integer & 1) == 1;
    }

    /**
     * Computes (odd * 2^shift)^exponent in integer arithmetic, or returns NaN if the power of {@code odd} is too large.
     * This is faster than the series, and rounds ties such as 10^23 to even.
     */
    private static double integerPower(double base, double exponent) {
        int shift = Math.getExponent(base) - MANTISSA_BITS;
        long mantissa = (long) Math.scalb(base, -shift);
        int zeros = Long.numberOfTrailingZeros(mantissa);
        long odd = mantissa >> zeros;
        long power = 1;
        for (int i = 0; odd > 1 && i < Math.abs(exponent); i++) {
            if (Math.multiplyHigh(power, odd) != 0 || power * odd < 0) {
                return Double.NaN;
            }
            power *= odd;
        }
        int scale = (int) ((shift + zeros) * exponent); // Saturates.
        if (exponent >= 0) {
            return Math.scalb((double) power, scale);
        }
        return power < EXACT_INTEGERS ? Math.scalb(1.0 / power, scale) : Double.NaN;
    }

    /** Computes e^(high + low) as 2^(steps / STEPS) * e^rest. Ignores {@code low} if {@code high} is out of range. */
    private static double exp(double high, double low) {
        if (Math.abs(high) > MAX_EXPONENT) {
            return high < 0 ? 0 : Double.POSITIVE_INFINITY;
        }
        int steps = (int) Math.rint(high * (STEPS / LN_2.high()));
        double multiple = steps * EXPONENT_STEP.high();
        double multipleLow =
                DoubleDouble.productError(steps, EXPONENT_STEP.high(), multiple) + steps * EXPONENT_STEP.low();
        double rest = high - multiple; // Exact.
        double restLow = low - multipleLow;

        double r = rest + restLow;
        double tail = r * r * (1.0 / 2 + r * (1.0 / 6 + r * (1.0 / 24 + r * (1.0 / 120 + r * (1.0 / 720)))));

        // power * e^r = power + power * r + power * (e^r - 1 - r)
        DoubleDouble power = POWERS[Math.floorMod(steps, STEPS)];
        double product = power.high() * rest;
        double sum = power.high() + product;
        double small = DoubleDouble.sumError(power.high(), product, sum)
                + DoubleDouble.productError(power.high(), rest, product)
                + power.low() * (1 + r)
                + power.high() * (restLow + tail);
        return scale(sum, small, Math.floorDiv(steps, STEPS));
    }

    /** Returns {@code (high + low) * 2^exponent}, rounded once even if the result is subnormal. */
    private static double scale(double high, double low, int exponent) {
        double result = Math.scalb(high + low, exponent);
        if (result > Double.MIN_NORMAL) {
            return result;
        }
        // The sum with this offset has the same last place as a subnormal result.
        double offset = Math.scalb(Double.MIN_NORMAL, -exponent);
        double sum = offset + high;
        return Math.scalb(sum + (DoubleDouble.sumError(offset, high, sum) + low) - offset, exponent);
    }

    /** Computes the logarithm of x = 2^exponent * fraction as exponent * ln 2 + ln entry + ln(fraction / entry). */
    private static DoubleDouble preciseLog(double x) {
        int exponent = x < Double.MIN_NORMAL ? Math.getExponent(x * 0x1p54) - 54 : Math.getExponent(x);
        double fraction = Math.scalb(x, -exponent);
        if (fraction >= 1.5) { // Near 1, the first two terms must be zero instead of cancelling each other.
            fraction /= 2;
            exponent++;
        }
        int step = (int) Math.rint(fraction * STEPS);
        DoubleDouble s = atanhArgument(fraction, (double) step / STEPS);
        double square = s.high() * s.high();
        double tail = s.high() * square * (2.0 / 3 + square * (2.0 / 5 + square * (2.0 / 7 + square * (2.0 / 9))));
        return LN_2.times(DoubleDouble.of(exponent))
                .plus(LOGARITHMS[step])
                .plus(new DoubleDouble(2 * s.high(), 2 * s.low() * (1 + square) + tail));
    }

    /** Returns the s for which ln(a / b) = 2 atanh s = 2 (s + s^3/3 + s^5/5 + ...). The ratio must be 1/2 to 2. */
    private static DoubleDouble atanhArgument(double a, double b) {
        double sum = a + b;
        return DoubleDouble.of(a - b).dividedBy(new DoubleDouble(sum, DoubleDouble.sumError(a, b, sum)));
    }

    private static DoubleDouble[] powersOfTwo() {
        DoubleDouble term = DoubleDouble.of(1);
        DoubleDouble factor = term;
        for (int i = 1; i <= TABLE_TERMS; i++) {
            term = term.times(EXPONENT_STEP).dividedBy(DoubleDouble.of(i));
            factor = factor.plus(term);
        }
        DoubleDouble[] powers = new DoubleDouble[STEPS];
        powers[0] = DoubleDouble.of(1);
        for (int step = 1; step < STEPS; step++) {
            powers[step] = powers[step - 1].times(factor);
        }
        return powers;
    }

    private static DoubleDouble[] logarithms() {
        DoubleDouble[] logarithms = new DoubleDouble[STEPS * 3 / 2 + 1];
        for (int step = STEPS * 3 / 4; step < logarithms.length; step++) {
            DoubleDouble power = atanhArgument(step, STEPS);
            DoubleDouble square = power.times(power);
            DoubleDouble sum = power;
            for (int i = 1; i <= TABLE_TERMS; i++) {
                power = power.times(square);
                sum = sum.plus(power.dividedBy(DoubleDouble.of(2 * i + 1)));
            }
            logarithms[step] = sum.plus(sum);
        }
        return logarithms;
    }
}
