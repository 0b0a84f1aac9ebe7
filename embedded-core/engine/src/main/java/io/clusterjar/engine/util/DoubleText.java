package io.clusterjar.engine.util;

import java.math.BigDecimal;
import java.math.MathContext;

/** Parses doubles like {@code strtod} and formats them like Redis. */
final class DoubleText {
    private static final int MAX_LENGTH = 5 * 1024;

    private DoubleText() {}

    static double parse(byte[] bytes, int offset, int length) {
        if (length == 0 || length > MAX_LENGTH) {
            throw InvalidNumberException.INSTANCE;
        }
        String text = Bytes.text(bytes, offset, length);
        int at = text.charAt(0) == '-' || text.charAt(0) == '+' ? 1 : 0;
        String body = text.substring(at);
        double value;
        if (body.equalsIgnoreCase("inf") || body.equalsIgnoreCase("infinity")) {
            value = Double.POSITIVE_INFINITY;
        } else {
            value = parseFinite(body);
        }
        return text.charAt(0) == '-' ? -value : value;
    }

    private static double parseFinite(String body) {
        double value;
        boolean nonZero;
        if (body.startsWith("0x") || body.startsWith("0X")) {
            nonZero = checkHexadecimal(body);
            value = Double.parseDouble(body.indexOf('p') < 0 && body.indexOf('P') < 0 ? body + "p0" : body);
        } else {
            nonZero = checkDecimal(body);
            value = Double.parseDouble(body);
        }
        if (Double.isInfinite(value) || (value == 0 && nonZero)) {
            throw InvalidNumberException.INSTANCE; // ERANGE in strtod
        }
        return value;
    }

    /** Validates {@code digits[.digits][e[sign]digits]}. Returns true if the mantissa is not zero. */
    static boolean checkDecimal(String body) {
        return check(body, 0, 10, 'e');
    }

    private static boolean checkHexadecimal(String body) {
        return check(body, 2, 16, 'p');
    }

    private static boolean check(String body, int from, int radix, char exponentMark) {
        int at = from;
        int digits = 0;
        boolean dot = false;
        boolean nonZero = false;
        for (; at < body.length(); at++) {
            char c = body.charAt(at);
            if (c == '.' && !dot) {
                dot = true;
            } else if (c < 128 && Character.digit(c, radix) >= 0) {
                digits++;
                nonZero |= c != '0';
            } else {
                break;
            }
        }
        if (digits == 0) {
            throw InvalidNumberException.INSTANCE;
        }
        if (at < body.length()) {
            checkExponent(body, at, exponentMark);
        }
        return nonZero;
    }

    private static void checkExponent(String body, int markAt, char exponentMark) {
        int at = markAt + 1;
        if ((body.charAt(markAt) | 0x20) != exponentMark || at == body.length()) {
            throw InvalidNumberException.INSTANCE;
        }
        if (body.charAt(at) == '-' || body.charAt(at) == '+') {
            at++;
        }
        if (at == body.length()) {
            throw InvalidNumberException.INSTANCE;
        }
        for (; at < body.length(); at++) {
            if (body.charAt(at) < '0' || body.charAt(at) > '9') {
                throw InvalidNumberException.INSTANCE;
            }
        }
    }

    /** Formats like {@code %.*g} in C. */
    static String formatGeneral(double value, MathContext precision) {
        if (Double.isNaN(value) || Double.isInfinite(value)) {
            return format(value);
        } else if (value == 0) {
            return 1 / value < 0 ? "-0" : "0";
        }
        BigDecimal digits = new BigDecimal(value).round(precision).stripTrailingZeros();
        int exponent = digits.precision() - digits.scale() - 1;
        if (exponent >= -4 && exponent < precision.getPrecision()) {
            return digits.toPlainString();
        }
        String mantissa = digits.movePointLeft(exponent).toPlainString();
        int size = Math.abs(exponent);
        return mantissa + (exponent < 0 ? "e-" : "e+") + (size < 10 ? "0" : "") + size;
    }

    static String format(double value) {
        if (Double.isNaN(value)) {
            return "nan";
        }
        if (Double.isInfinite(value)) {
            return value > 0 ? "inf" : "-inf";
        }
        DoubleDigits digits = DoubleDigits.of(Math.abs(value));
        String text = formatDigits(Long.toString(digits.digits()), digits.scale());
        return value < 0 ? "-" + text : text;
    }

    /** Formats {@code digits * 10^scale} in plain or exponent notation, by the rules of Redis' fpconv. */
    private static String formatDigits(String digits, int scale) {
        int exponent = scale + digits.length() - 1;
        if (scale >= 0 && Math.abs(exponent) < digits.length() + 7) {
            return digits + "0".repeat(scale);
        }
        if (scale < 0 && (scale > -7 || Math.abs(exponent) < 4)) {
            int point = digits.length() + scale;
            return point <= 0
                    ? "0." + "0".repeat(-point) + digits
                    : digits.substring(0, point) + "." + digits.substring(point);
        }
        return digits.charAt(0)
                + (digits.length() > 1 ? "." + digits.substring(1) : "")
                + (exponent < 0 ? "e-" : "e+")
                + Math.abs(exponent);
    }
}
