package io.clusterjar.lua.math;

import static io.clusterjar.lua.math.DoubleDouble.productError;
import static io.clusterjar.lua.math.DoubleDouble.sumError;

/**
 * Sine, cosine, tangent and arcsine. A sine is computed from a double-double table entry for the nearest multiple of
 * 1/{@value #STEPS}, plus a small correction.
 */
public final class Trigonometry {
    /** Table entries per radian. */
    private static final int STEPS = 128;
    /** Pi/4 in table steps, rounded up. */
    private static final int LAST_STEP = 101;
    /** Below this, the sine and the tangent round to the angle. */
    private static final double TINY_ANGLE = 0x1p-27;

    /** Below this, the series gives a good enough initial arcsine. */
    private static final double SMALL_SINE = 0.1;

    private static final double[] SIN = new double[LAST_STEP + 1];
    private static final double[] SIN_LOW = new double[LAST_STEP + 1];
    private static final double[] COS = new double[LAST_STEP + 1];
    private static final double[] COS_LOW = new double[LAST_STEP + 1];

    static {
        fillTable();
    }

    private Trigonometry() {}

    public static double sin(double angle) {
        return isOrdinary(angle) ? shiftedSin(ReducedAngle.of(angle), 0, 0) : StrictMath.sin(angle);
    }

    public static double cos(double angle) {
        return isOrdinary(angle) ? shiftedSin(ReducedAngle.of(angle), 1, 0) : StrictMath.cos(angle);
    }

    public static double tan(double angle) {
        if (!isOrdinary(angle)) {
            return StrictMath.tan(angle);
        }
        ReducedAngle reduced = ReducedAngle.of(angle);
        return preciseSin(reduced, 0).dividedBy(preciseSin(reduced, 1)).high();
    }

    /** Returns the arcsine of a value from 0 to 1, or NaN if it is undefined. */
    public static double asin(double sine) {
        if (!(sine > 0 && sine < 1)) {
            return StrictMath.asin(sine);
        }
        double angle = sine < SMALL_SINE ? smallAngle(sine) : StrictMath.asin(sine);
        double residual = -shiftedSin(ReducedAngle.of(angle), 0, -sine); // In extended precision.
        return angle + residual / Math.sqrt((1 - sine) * (1 + sine));
    }

    /** Evaluates the first terms of the arcsine series. */
    private static double smallAngle(double sine) {
        double square = sine * sine;
        return sine + sine * square * (1.0 / 6 + square * (3.0 / 40 + square * (15.0 / 336 + square * (105.0 / 3456))));
    }

    private static boolean isOrdinary(double angle) {
        return Math.abs(angle) >= TINY_ANGLE && Double.isFinite(angle);
    }

    private static DoubleDouble preciseSin(ReducedAngle angle, int quarterTurns) {
        double high = shiftedSin(angle, quarterTurns, 0);
        return new DoubleDouble(high, shiftedSin(angle, quarterTurns, -high));
    }

    /** Returns {@code sin(angle + quarterTurns * pi/2) + offset}, rounded once. */
    private static double shiftedSin(ReducedAngle angle, int quarterTurns, double offset) {
        int quadrant = (angle.quadrant() + quarterTurns) & 3;
        return fromTable(angle.high(), angle.low(), (quadrant & 1) == 1, quadrant >= 2, offset);
    }

    /** Returns the sine or cosine of a double-double angle of at most pi/4, optionally negated, plus the offset. */
    private static double fromTable(double angle, double angleLow, boolean cosine, boolean negative, double offset) {
        boolean mirrored = angle < 0;
        int step = (int) Math.rint(Math.abs(angle) * STEPS);
        double delta = Math.abs(angle) - (double) step / STEPS; // Exact.
        double deltaLow = mirrored ? -angleLow : angleLow;

        double square = delta * delta;
        double sineTail = -delta * square * (1.0 / 6 - square * (1.0 / 120 - square * (1.0 / 5040))); // sin d - d
        double cosineTail = -square * (0.5 - square * (1.0 / 24 - square * (1.0 / 720))); // cos d - 1

        // sin(t + d) = sin t + cos t sin d + sin t (cos d - 1), and cos(t + d) = cos t - sin t sin d + cos t (cos d -
        // 1)
        double base = cosine ? COS[step] : SIN[step];
        double baseLow = cosine ? COS_LOW[step] : SIN_LOW[step];
        double slope = cosine ? -SIN[step] : COS[step];
        double slopeLow = cosine ? -SIN_LOW[step] : COS_LOW[step];
        double product = slope * delta;
        double small = productError(slope, delta, product)
                + slopeLow * delta
                + slope * (deltaLow + sineTail)
                + base * cosineTail
                + baseLow
                - base * delta * deltaLow;
        double sum = base + product;
        small += sumError(base, product, sum);

        boolean negate = negative != (mirrored && !cosine);
        double high = negate ? -sum : sum;
        double low = negate ? -small : small;
        double result = high + offset;
        return result + (sumError(high, offset, result) + low);
    }

    /** Fills the table with the angle addition formulas. */
    private static void fillTable() {
        double step = 1.0 / STEPS;
        DoubleDouble sine = series(step, 1, step);
        DoubleDouble cosine = series(1, 0, step);
        DoubleDouble sin = DoubleDouble.of(0);
        DoubleDouble cos = DoubleDouble.of(1);
        for (int i = 0; i <= LAST_STEP; i++) {
            SIN[i] = sin.high();
            SIN_LOW[i] = sin.low();
            COS[i] = cos.high();
            COS_LOW[i] = cos.low();
            DoubleDouble next = sin.times(cosine).plus(cos.times(sine));
            cos = cos.times(cosine).plus(sin.times(sine).negate());
            sin = next;
        }
    }

    /** Evaluates the Taylor series of sine or cosine, given its first term and that term's power. */
    private static DoubleDouble series(double first, int power, double x) {
        DoubleDouble term = DoubleDouble.of(first);
        DoubleDouble sum = term;
        DoubleDouble factor = DoubleDouble.of(-x * x); // Exact, because x is a power of two.
        for (int i = power + 1; i < power + 16; i += 2) {
            term = term.times(factor).dividedBy(DoubleDouble.of(i * (i + 1.0)));
            sum = sum.plus(term);
        }
        return sum;
    }
}
