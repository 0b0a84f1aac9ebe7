package io.clusterjar.lua.math;

import java.math.BigInteger;

/** An angle as a number of quarter turns, modulo 4, plus a rest of at most about pi/4 in either direction. */
record ReducedAngle(int quadrant, double high, double low) {
    private static final DoubleDouble HALF_PI = new DoubleDouble(0x1.921fb54442d18p0, 0x1.1a62633145c07p-54);
    private static final double QUADRANTS_PER_RADIAN = 2 / Math.PI;
    /** Angles below this (just under pi/4) need no reduction. */
    private static final double REDUCTION_THRESHOLD = 0.785;
    /** The largest ratio of an angle to its rest at which {@link #HALF_PI} leaves the rest enough correct bits. */
    private static final double MAX_CANCELLATION = 0x1p31;

    /** Reduces a finite angle in radians. */
    static ReducedAngle of(double angle) {
        double magnitude = Math.abs(angle);
        if (magnitude < REDUCTION_THRESHOLD) {
            return new ReducedAngle(0, angle, 0);
        } else if (magnitude >= MAX_CANCELLATION) {
            return Exact.reduce(angle);
        }
        double quadrants = Math.rint(angle * QUADRANTS_PER_RADIAN);
        double multiple = quadrants * HALF_PI.high();
        double multipleError = DoubleDouble.productError(quadrants, HALF_PI.high(), multiple);
        double high = angle - multiple;
        double low = DoubleDouble.sumError(angle, -multiple, high) - multipleError - quadrants * HALF_PI.low();
        DoubleDouble rest = DoubleDouble.sum(high, low);
        return Math.abs(rest.high()) * MAX_CANCELLATION < magnitude
                ? Exact.reduce(angle)
                : new ReducedAngle((int) quadrants & 3, rest.high(), rest.low());
    }

    /** Reduction in fixed-point arithmetic, for huge angles and those very near a multiple of pi/2. */
    private static final class Exact {
        /** The fraction bits of 2/pi. The largest double uses up 1,024 of them, and cancellation up to 62. */
        private static final int BITS = 1216;

        private static final int MANTISSA_BITS = 52;
        private static final BigInteger TWO_OVER_PI = twoOverPi();

        static ReducedAngle reduce(double angle) {
            int exponent = Math.getExponent(angle) - MANTISSA_BITS;
            BigInteger product = TWO_OVER_PI.multiply(BigInteger.valueOf((long) Math.scalb(angle, -exponent)));
            int point = BITS - exponent;
            BigInteger quadrants =
                    product.shiftRight(point - 1).add(BigInteger.ONE).shiftRight(1);
            BigInteger fraction = product.subtract(quadrants.shiftLeft(point));

            int dropped = fraction.bitLength() - 2 * MANTISSA_BITS;
            BigInteger leading = fraction.shiftRight(dropped);
            long upper = leading.shiftRight(MANTISSA_BITS).longValue();
            long lower = leading.longValue() & ((1L << MANTISSA_BITS) - 1);
            DoubleDouble rest = DoubleDouble.sum(
                            Math.scalb((double) upper, dropped + MANTISSA_BITS - point),
                            Math.scalb((double) lower, dropped - point))
                    .times(HALF_PI);
            return new ReducedAngle(quadrants.intValue() & 3, rest.high(), rest.low());
        }

        /** Uses Machin's formula, pi/4 = 4 atan(1/5) - atan(1/239). */
        private static BigInteger twoOverPi() {
            BigInteger quarterPi = atanOfInverse(5).shiftLeft(2).subtract(atanOfInverse(239));
            return BigInteger.ONE.shiftLeft(2 * BITS - 1).divide(quarterPi);
        }

        private static BigInteger atanOfInverse(long n) {
            BigInteger sum = BigInteger.ZERO;
            BigInteger power = BigInteger.ONE.shiftLeft(BITS).divide(BigInteger.valueOf(n));
            for (int i = 1; power.signum() != 0; i += 2) {
                sum = sum.add(power.divide(BigInteger.valueOf(i)));
                power = power.divide(BigInteger.valueOf(-n * n));
            }
            return sum;
        }
    }
}
