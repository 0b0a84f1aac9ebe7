package io.clusterjar.engine.command.geo;

/**
 * Sine, cosine and arcsine, correctly rounded in nearly all cases, like the C library. {@link StrictMath} differs in
 * the last bits, which would change stored distances and the order of nearly equidistant points.
 *
 * <p>A sine is computed from a double-double table entry for the nearest multiple of 1/{@value #STEPS}, plus a small
 * correction. Sums and products whose rounding errors matter use Dekker's double-double arithmetic.
 */
final class Trigonometry {
    /** Table entries per radian. */
    private static final int STEPS = 128;
    /** Pi/4 in table steps, rounded up. */
    private static final int LAST_STEP = 101;
    /** Above this, argument reduction loses too much precision. */
    private static final double MAX_ANGLE = 1e5;

    /** Below this, the series gives a good enough initial arcsine. */
    private static final double SMALL_SINE = 0.1;

    private static final double HALF_PI = 0x1.921fb54442d18p0;
    private static final double HALF_PI_LOW = 0x1.1a62633145c07p-54;
    private static final double QUADRANTS_PER_RADIAN = 2 / Math.PI;
    /** Angles below this (just under pi/4) need no argument reduction. */
    private static final double REDUCTION_THRESHOLD = 0.785;
    /** 2^27 + 1, which splits a double into two halves. */
    private static final double SPLITTER = 0x1.0p27 + 1;

    private static final double[] SIN = new double[LAST_STEP + 1];
    private static final double[] SIN_LOW = new double[LAST_STEP + 1];
    private static final double[] COS = new double[LAST_STEP + 1];
    private static final double[] COS_LOW = new double[LAST_STEP + 1];

    static {
        fillTable();
    }

    private Trigonometry() {}

    static double sin(double angle) {
        return Math.abs(angle) < MAX_ANGLE ? shiftedSin(angle, 0, 0) : StrictMath.sin(angle);
    }

    static double cos(double angle) {
        return Math.abs(angle) < MAX_ANGLE ? shiftedSin(angle, 1, 0) : StrictMath.cos(angle);
    }

    /** Returns the arcsine of a value from 0 to 1, or NaN if it is undefined. */
    static double asin(double sine) {
        if (!(sine > 0 && sine < 1)) {
            return StrictMath.asin(sine);
        }
        double angle = sine < SMALL_SINE ? smallAngle(sine) : StrictMath.asin(sine);
        double residual = -shiftedSin(angle, 0, -sine); // Residual of the estimate, in extended precision.
        return angle + residual / Math.sqrt((1 - sine) * (1 + sine));
    }

    /** Evaluates the first terms of the arcsine series. */
    private static double smallAngle(double sine) {
        double square = sine * sine;
        return sine + sine * square * (1.0 / 6 + square * (3.0 / 40 + square * (15.0 / 336 + square * (105.0 / 3456))));
    }

    /** Returns {@code sin(angle + quarterTurns * pi/2) + offset}, rounded once. */
    private static double shiftedSin(double angle, int quarterTurns, double offset) {
        if (Math.abs(angle) < REDUCTION_THRESHOLD) {
            return fromTable(angle, 0, quarterTurns == 1, false, offset);
        }
        double quadrants = Math.rint(angle * QUADRANTS_PER_RADIAN);
        // The reduced angle as a double-double: angle - quadrants * pi/2.
        double multiple = quadrants * HALF_PI;
        double multipleError = productError(quadrants, HALF_PI, multiple);
        double high = angle - multiple;
        double rest = sumError(angle, -multiple, high) - multipleError - quadrants * HALF_PI_LOW;
        double reduced = high + rest;
        double reducedLow = rest - (reduced - high);

        int quadrant = (int) quadrants + quarterTurns & 3;
        boolean negative = quadrant >= 2;
        return fromTable(reduced, reducedLow, (quadrant & 1) == 1, negative, offset);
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

    /** Returns the rounding error of {@code sum = a + b}. */
    private static double sumError(double a, double b, double sum) {
        double part = sum - a;
        return (a - (sum - part)) + (b - part);
    }

    /** Returns the rounding error of {@code product = a * b}. */
    private static double productError(double a, double b, double product) {
        double aSplit = a * SPLITTER;
        double aHigh = aSplit - (aSplit - a);
        double aLow = a - aHigh;
        double bSplit = b * SPLITTER;
        double bHigh = bSplit - (bSplit - b);
        double bLow = b - bHigh;
        return aLow * bLow - (product - aHigh * bHigh - aLow * bHigh - aHigh * bLow);
    }

    // ---- Table construction with the angle addition formulas

    private static void fillTable() {
        double step = 1.0 / STEPS;
        double[] sine = series(step, 1, step);
        double[] cosine = series(1, 0, step);
        double[] sin = {0, 0};
        double[] cos = {1, 0};
        for (int i = 0; i <= LAST_STEP; i++) {
            SIN[i] = sin[0];
            SIN_LOW[i] = sin[1];
            COS[i] = cos[0];
            COS_LOW[i] = cos[1];
            double[] next = add(multiply(sin, cosine), multiply(cos, sine));
            double[] negative = multiply(sin, sine);
            cos = add(multiply(cos, cosine), new double[] {-negative[0], -negative[1]});
            sin = next;
        }
    }

    /** Evaluates the Taylor series of sine or cosine, given its first term and that term's power. */
    private static double[] series(double first, int power, double x) {
        double[] term = {first, 0};
        double[] sum = {first, 0};
        double square = x * x; // Exact, because x is a power of two.
        for (int i = power + 1; i < power + 16; i += 2) {
            double divisor = i * (i + 1.0);
            double high = -term[0] * square / divisor;
            double product = high * divisor;
            double error = -term[0] * square - product - productError(high, divisor, product) - term[1] * square;
            term = new double[] {high, error / divisor};
            sum = add(sum, term);
        }
        return sum;
    }

    private static double[] add(double[] a, double[] b) {
        double high = a[0] + b[0];
        return normalize(high, sumError(a[0], b[0], high) + a[1] + b[1]);
    }

    private static double[] multiply(double[] a, double[] b) {
        double high = a[0] * b[0];
        return normalize(high, productError(a[0], b[0], high) + a[0] * b[1] + a[1] * b[0]);
    }

    private static double[] normalize(double high, double low) {
        double sum = high + low;
        return new double[] {sum, low - (sum - high)};
    }
}
