package io.clusterjar.json.value;

import java.math.BigInteger;

/**
 * Prints floating-point numbers with the fewest digits that identify them. {@link Double#toString} keeps at least two
 * digits and has no 16-bit formats, and Redis' own algorithm can print more digits than needed.
 */
final class NumberText {
    private static final double LOG_10_OF_2 = 0.30102999566398114;
    private static final int MAX_LONG_POWER_OF_5 = 27;
    private static final int MAX_PLAIN_DIGITS = 16;
    private static final int MAX_LEADING_ZEROS = 4;

    /** The number {@code digits * 10^exponent}, where the digits do not end in zero. */
    private record Decimal(long digits, int exponent) {}

    private NumberText() {}

    /** Formats a finite number that the type represents exactly. */
    static String format(double value, ElementType type) {
        if (value == 0) {
            return 1 / value < 0 ? "-0.0" : "0.0";
        }
        Decimal decimal = shortest(Math.abs(value), type);
        String digits = Long.toString(decimal.digits);
        int point = digits.length() + decimal.exponent;
        StringBuilder text = new StringBuilder(24).append(value < 0 ? "-" : "");
        if (point > MAX_PLAIN_DIGITS || point < -MAX_LEADING_ZEROS) {
            text.append(digits.charAt(0)).append(digits.length() > 1 ? "." : "");
            text.append(digits, 1, digits.length()).append('e').append(point - 1);
        } else if (decimal.exponent >= 0) {
            text.append(digits).append("0".repeat(decimal.exponent)).append(".0");
        } else if (point > 0) {
            text.append(digits, 0, point).append('.').append(digits, point, digits.length());
        } else {
            text.append("0.").append("0".repeat(-point)).append(digits);
        }
        return text.toString();
    }

    /** Returns true if a number that the type represents exactly has the same digits in it as in a double. */
    static boolean printsExactly(double value, ElementType type) {
        double magnitude = Math.abs(value);
        return value == 0 || shortest(magnitude, type).equals(shortest(magnitude, ElementType.F64));
    }

    private static Decimal shortest(double value, ElementType type) {
        boolean half = type.widthBytes == 2;
        if (half && value == Math.rint(value)) {
            return shortest(value, ElementType.F32); // The 16-bit types print all digits of an integer.
        }
        int exponent = type.ulpExponent(value);
        long significand = (long) Math.scalb(value, -exponent);
        int magnitude = exponent + Long.SIZE - 1 - Long.numberOfLeadingZeros(significand);
        int scale = 17 - (int) Math.floor(magnitude * LOG_10_OF_2);

        // The value and the midpoints to its neighbours, scaled to 18 or 19 digits.
        boolean closerBelow = significand == 1L << (type.precision - 1) && magnitude > type.minExponent;
        long below = scale(4 * significand - (closerBelow ? 1 : 2), exponent - 2, scale);
        long middle = scale(4 * significand, exponent - 2, scale);
        long above = scale(4 * significand + 2, exponent - 2, scale);
        boolean even = significand % 2 == 0;
        long low = (below >> 1) + ((below & 1) == 0 && even ? 0 : 1);
        long high = (above >> 1) - ((above & 1) == 0 && !even ? 1 : 0);

        long unit = 1;
        while ((low + 9) / 10 <= high / 10) {
            low = (low + 9) / 10;
            high /= 10;
            unit *= 10;
            scale--;
        }
        long digits = (middle >> 1) / unit;
        long twiceRest = middle - 2 * digits * unit;
        if (twiceRest > unit || (twiceRest == unit && (half || digits % 2 == 1))) {
            digits++;
        }
        return new Decimal(Math.max(low, Math.min(high, digits)), -scale);
    }

    /** Returns twice the floor of {@code n * 2^twos * 10^tens}, plus one if the product has a fraction. */
    private static long scale(long n, int twos, int tens) {
        int shift = -(twos + tens);
        if (tens >= 0 && tens <= MAX_LONG_POWER_OF_5 && shift < Long.SIZE) {
            long power = 1;
            for (int i = 0; i < tens; i++) {
                power *= 5;
            }
            long low = n * power;
            if (shift <= 0) {
                return low << (1 - shift);
            }
            long floor = Math.multiplyHigh(n, power) << (Long.SIZE - shift) | low >>> shift;
            return floor << 1 | (low << (Long.SIZE - shift) == 0 ? 0 : 1);
        }
        BigInteger dividend = BigInteger.TEN.pow(Math.max(tens, 0)).shiftLeft(Math.max(twos, 0));
        BigInteger divisor = BigInteger.TEN.pow(Math.max(-tens, 0)).shiftLeft(Math.max(-twos, 0));
        BigInteger[] result = dividend.multiply(BigInteger.valueOf(n)).divideAndRemainder(divisor);
        return result[0].longValueExact() << 1 | result[1].signum();
    }
}
