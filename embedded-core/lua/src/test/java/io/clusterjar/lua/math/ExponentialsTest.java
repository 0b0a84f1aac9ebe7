package io.clusterjar.lua.math;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.Tier;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares with 60-digit arithmetic. Every sampled result must be the nearest double. */
class ExponentialsTest {
    private static final MathContext DIGITS = new MathContext(60);
    private static final int SAMPLES = Tier.select(20, 200, 500);

    private final SplittableRandom random = new SplittableRandom(1);

    /** Evaluates the series for x / 2^16, and squares the result 16 times. */
    private static BigDecimal exp(BigDecimal x) {
        BigDecimal small = x.divide(BigDecimal.valueOf(1 << 16), DIGITS);
        BigDecimal term = BigDecimal.ONE;
        BigDecimal sum = term;
        for (int i = 1; i < 20; i++) {
            term = term.multiply(small).divide(BigDecimal.valueOf(i), DIGITS);
            sum = sum.add(term, DIGITS);
        }
        return sum.pow(1 << 16, DIGITS);
    }

    /** Refines the JDK's result with one Newton step. */
    private static BigDecimal log(double x) {
        BigDecimal near = new BigDecimal(StrictMath.log(x));
        return near.add(new BigDecimal(x).divide(exp(near), DIGITS)).subtract(BigDecimal.ONE);
    }

    private static double nearest(BigDecimal value) {
        return Double.parseDouble(value.toString());
    }

    @ParameterizedTest
    @CsvSource({"-1e-9, 1e-9", "-20, 20", "-750, 750", "-746, -707"})
    void shouldRoundExponentialsToNearest(double from, double to) {
        for (double x : random.doubles(SAMPLES, from, to).toArray()) {
            assertThat(Exponentials.exp(x)).as("x=%s", x).isEqualTo(nearest(exp(new BigDecimal(x))));
        }
    }

    @ParameterizedTest
    @CsvSource({"0.999999, 1.000001", "0.5, 2", "0, 1e6", "0, 1e308", "0, 1e-310"})
    void shouldRoundLogarithmsToNearest(double from, double to) {
        for (double x : random.doubles(SAMPLES, from, to).toArray()) {
            assertThat(Exponentials.log(x)).as("x=%s", x).isEqualTo(nearest(log(x)));
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 100, 10", "0.99, 1.01, 70000", "0, 1e300, 1.1"})
    void shouldRoundPowersToNearest(double from, double to, double maxExponent) {
        for (double x : random.doubles(SAMPLES, from, to).toArray()) {
            double y = random.nextDouble(-maxExponent, maxExponent);
            assertThat(Exponentials.pow(x, y))
                    .as("x=%s y=%s", x, y)
                    .isEqualTo(nearest(exp(log(x).multiply(new BigDecimal(y)))));
        }
    }

    /** The ranges include ties, such as 10^23 and 7^19, as well as overflow and subnormal results. */
    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"2, 1100", "0.5, 1100", "10, 330", "-3, 100", "7, 100", "1.5, 100", "1.1, 100"})
    void shouldRoundIntegerPowersToNearestEven(double base, int maxExponent) {
        for (int n = -maxExponent; n <= maxExponent; n++) {
            BigDecimal power = new BigDecimal(base).pow(Math.abs(n));
            assertThat(Exponentials.pow(base, n))
                    .as("n=%s", n)
                    .isEqualTo(nearest(n < 0 ? BigDecimal.ONE.divide(power, new MathContext(800)) : power));
        }
    }

    @Test
    void shouldMatchStrictMathWhenArgumentsAreExtreme() {
        List<Double> extremes = List.of(
                0.0,
                -0.0,
                Double.MAX_VALUE,
                -Double.MAX_VALUE,
                Double.MIN_VALUE,
                1e19,
                Double.POSITIVE_INFINITY,
                Double.NEGATIVE_INFINITY,
                Double.NaN);
        for (double x : extremes) {
            assertSame(Exponentials.exp(x), StrictMath.exp(x), "exp " + x);
            assertSame(Exponentials.log(x), StrictMath.log(x), "log " + x);
            for (double y : List.of(0.0, 1.0, -1.0, 3.0, -3.0, 0.5, -0.25)) {
                assertSame(Exponentials.pow(y, x), StrictMath.pow(y, x), y + "^" + x);
            }
            for (double y : List.of(0.0, 1.0, 101.0, -101.0, 0.5, 100.5)) {
                assertSame(Exponentials.pow(x, y), StrictMath.pow(x, y), x + "^" + y);
            }
        }
    }

    /** Distinguishes the two zeros, and accepts any NaN for a NaN. */
    private static void assertSame(Double actual, Double expected, String description) {
        assertThat(actual).as(description).isEqualTo(expected);
    }
}
