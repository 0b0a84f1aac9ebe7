package io.clusterjar.lua.math;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.Tier;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares trigonometric functions with 60-digit Taylor series. At most one result in 2,000 may be off by one ULP. */
class TrigonometryTest {
    private static final MathContext DIGITS = new MathContext(60);
    private static final int SAMPLES = Tier.select(50, 500, 2_000);
    private static final int MAX_MISROUNDED = SAMPLES / 2_000;

    private static BigDecimal series(double x, int power) {
        BigDecimal square = new BigDecimal(x).pow(2);
        BigDecimal term = power == 1 ? new BigDecimal(x) : BigDecimal.ONE;
        BigDecimal sum = term;
        for (int i = power + 1; i < 70; i += 2) {
            term = term.multiply(square).negate().divide(new BigDecimal((long) i * (i + 1)), DIGITS);
            sum = sum.add(term, DIGITS);
        }
        return sum;
    }

    private static double sin(double x) {
        return series(x, 1).doubleValue();
    }

    private static double cos(double x) {
        return series(x, 0).doubleValue();
    }

    /** Refines the JDK's result with one Newton step. */
    private static double asin(double y) {
        double near = StrictMath.asin(y);
        BigDecimal off = new BigDecimal(y).subtract(series(near, 1));
        return new BigDecimal(near).add(off.divide(series(near, 0), DIGITS)).doubleValue();
    }

    private static int countMisrounded(
            DoubleUnaryOperator function, DoubleUnaryOperator exact, double from, double to) {
        SplittableRandom random = new SplittableRandom(1);
        int wrong = 0;
        for (int i = 0; i < SAMPLES; i++) {
            double x = from + random.nextDouble() * (to - from);
            double expected = exact.applyAsDouble(x);
            double actual = function.applyAsDouble(x);
            assertThat(actual).as("x=%s", x).isBetween(Math.nextDown(expected), Math.nextUp(expected));
            wrong += actual == expected ? 0 : 1;
        }
        return wrong;
    }

    @Test
    void shouldRoundSinesRight() {
        assertThat(countMisrounded(Trigonometry::sin, TrigonometryTest::sin, -3.2, 3.2))
                .isLessThanOrEqualTo(MAX_MISROUNDED);
        assertThat(countMisrounded(Trigonometry::sin, TrigonometryTest::sin, -0.01, 0.01))
                .isLessThanOrEqualTo(MAX_MISROUNDED);
        assertThat(countMisrounded(Trigonometry::sin, TrigonometryTest::sin, -1e-9, 1e-9))
                .isLessThanOrEqualTo(MAX_MISROUNDED);
        assertThat(countMisrounded(Trigonometry::sin, TrigonometryTest::sin, 3.14159, 3.141593))
                .isLessThanOrEqualTo(MAX_MISROUNDED);
    }

    @Test
    void shouldRoundCosinesRight() {
        assertThat(countMisrounded(Trigonometry::cos, TrigonometryTest::cos, -7, 7))
                .isLessThanOrEqualTo(MAX_MISROUNDED);
        assertThat(countMisrounded(Trigonometry::cos, TrigonometryTest::cos, -0.01, 0.01))
                .isLessThanOrEqualTo(MAX_MISROUNDED);
        assertThat(countMisrounded(Trigonometry::cos, TrigonometryTest::cos, 1.5707, 1.5709))
                .isLessThanOrEqualTo(MAX_MISROUNDED);
    }

    @Test
    @Tag("slow")
    void shouldRoundTangentsRight() {
        DoubleUnaryOperator exact =
                x -> series(x, 1).divide(series(x, 0), DIGITS).doubleValue();

        assertThat(countMisrounded(Trigonometry::tan, exact, -7, 7)).isLessThanOrEqualTo(MAX_MISROUNDED);
        assertThat(countMisrounded(Trigonometry::tan, exact, -1e-7, 1e-7)).isLessThanOrEqualTo(MAX_MISROUNDED);
        assertThat(countMisrounded(Trigonometry::tan, exact, 1.570796326, 1.570796327))
                .isLessThanOrEqualTo(MAX_MISROUNDED);
    }

    /** The expected values are those of glibc. */
    @ParameterizedTest
    @CsvSource({
        "91.106186954104, -1.2379612731767154e-18, -1.0, 1.2379612731767154e-18",
        "-1572.3671231216915, -1.0, -4.43163076048424e-15, 225650568390479.1",
        "1700000000.0, 0.9992359103362586, -0.03908446615304647, -25.566062650656733",
        "2147483648.0, -0.9713101757929392, 0.23781619457280337, -4.084289455298593",
        "-1700000000000.0, -0.984642103823088, 0.17458501476026844, -5.63990045294065",
        "1e+22, -0.8522008497671888, 0.523214785395139, -1.6287782256068988",
        "1.7976931348623157e+308, 0.004961954789184062, -0.9999876894265599, -0.004962015874444895"
    })
    void shouldReduceAnglesWhenTheyAreHugeOrNearAMultipleOfHalfPi(double angle, double sin, double cos, double tan) {
        assertThat(Trigonometry.sin(angle)).isEqualTo(sin);
        assertThat(Trigonometry.cos(angle)).isEqualTo(cos);
        assertThat(Trigonometry.tan(angle)).isEqualTo(tan);
    }

    @Test
    @Tag("slow")
    void shouldRoundArcsinesRight() {
        assertThat(countMisrounded(Trigonometry::asin, TrigonometryTest::asin, 0, 1))
                .isLessThanOrEqualTo(MAX_MISROUNDED);
        assertThat(countMisrounded(Trigonometry::asin, TrigonometryTest::asin, 0, 1e-4))
                .isLessThanOrEqualTo(MAX_MISROUNDED);
        assertThat(countMisrounded(Trigonometry::asin, TrigonometryTest::asin, 0.999, 1))
                .isLessThanOrEqualTo(MAX_MISROUNDED);
    }

    @Test
    void shouldHandleBoundaryValues() {
        assertThat(Trigonometry.sin(0)).isZero();
        assertThat(1 / Trigonometry.sin(-0.0)).isNegative();
        assertThat(Trigonometry.cos(0)).isEqualTo(1);
        assertThat(Trigonometry.asin(0)).isZero();
        assertThat(Trigonometry.asin(1)).isEqualTo(Math.PI / 2);
        assertThat(Trigonometry.sin(Math.PI)).isEqualTo(1.2246467991473532e-16);
        assertThat(Trigonometry.cos(Math.PI / 2)).isEqualTo(6.123233995736766e-17);
        assertThat(Trigonometry.sin(Math.PI / 2)).isEqualTo(1);
        assertThat(Trigonometry.asin(1.1)).isNaN();
        assertThat(Trigonometry.cos(Double.POSITIVE_INFINITY)).isNaN();
        assertThat(Trigonometry.cos(1e300)).isEqualTo(StrictMath.cos(1e300));
    }
}
