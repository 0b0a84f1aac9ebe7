package io.clusterjar.lua.value;

import org.jspecify.annotations.Nullable;

/**
 * Parses a number like {@code strtod} in the C locale: white space, a sign, then a decimal or hexadecimal number,
 * {@code inf}, {@code infinity} or {@code nan}. As in Lua, the input ends at its first NUL, and only white space may
 * follow the number.
 */
final class NumberReader {
    /** The powers of ten that are exact doubles. */
    private static final double[] EXACT_TENS = new double[23];

    private static final long EXACT_BELOW = 1L << 53;
    /** Below this, another digit fits in a long. */
    private static final long MAX_DIGITS = 100_000_000_000_000_000L;
    /** Larger exponents yield zero or infinity anyway. The cap prevents overflow. */
    private static final int MAX_EXPONENT = 1_000_000;

    static {
        EXACT_TENS[0] = 1;
        for (int i = 1; i < EXACT_TENS.length; i++) {
            EXACT_TENS[i] = EXACT_TENS[i - 1] * 10;
        }
    }

    private final byte[] text;
    private int at;

    private NumberReader(byte[] text) {
        this.text = text;
    }

    static @Nullable Double read(byte[] text) {
        return new NumberReader(text).read();
    }

    private @Nullable Double read() {
        skipSpaces();
        int sign = peek(0);
        if (sign == '-' || sign == '+') {
            at++;
        }
        int first = peek(0);
        double magnitude;
        if (first == '0' && (peek(1) | 0x20) == 'x') {
            at += 2;
            magnitude = hexadecimal();
        } else if (isDigit(first) || first == '.') {
            magnitude = decimal();
        } else {
            magnitude = infOrNan();
        }
        if (at < 0) {
            return null;
        }
        skipSpaces();
        return peek(0) != 0 ? null : (Double) (sign == '-' ? -magnitude : magnitude);
    }

    /** Returns the byte at the given distance, or 0 past the end. */
    private int peek(int ahead) {
        return at + ahead < text.length ? text[at + ahead] & 0xff : 0;
    }

    private void skipSpaces() {
        while (peek(0) == ' ' || peek(0) >= '\t' && peek(0) <= '\r') {
            at++;
        }
    }

    private static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    private double fail() {
        at = -1;
        return 0;
    }

    private double decimal() {
        int start = at;
        long digits = 0;
        int scale = 0;
        boolean exact = true; // false once digits are dropped
        int count = 0;
        boolean fraction = false;
        for (int c = peek(0); isDigit(c) || c == '.' && !fraction; c = peek(0)) {
            at++;
            if (c == '.') {
                fraction = true;
                continue;
            }
            count++;
            if (digits < MAX_DIGITS) {
                digits = digits * 10 + c - '0';
                scale -= fraction ? 1 : 0;
            } else {
                exact = false;
            }
        }
        if (count == 0) {
            return fail();
        }
        if ((peek(0) | 0x20) == 'e') {
            at++;
            scale += exponent();
            if (at < 0) {
                return 0;
            }
        }
        if (exact && digits < EXACT_BELOW) {
            if (scale == 0 || digits == 0) {
                return digits;
            } else if (scale > 0 && scale < EXACT_TENS.length) {
                return digits * EXACT_TENS[scale];
            } else if (scale < 0 && -scale < EXACT_TENS.length) {
                return digits / EXACT_TENS[-scale];
            }
        }
        return Double.parseDouble(Latin1.text(text, start, at - start));
    }

    /** Parses the exponent after its marker. A marker without digits makes the input invalid. */
    private int exponent() {
        int sign = peek(0);
        if (sign == '-' || sign == '+') {
            at++;
        }
        if (!isDigit(peek(0))) {
            fail();
            return 0;
        }
        int value = 0;
        for (; isDigit(peek(0)); at++) {
            value = Math.min(value * 10 + peek(0) - '0', MAX_EXPONENT);
        }
        return sign == '-' ? -value : value;
    }

    private double hexadecimal() {
        int start = at;
        long digits = 0;
        int count = 0;
        boolean fraction = false;
        for (int c = peek(0); Character.digit(c, 16) >= 0 && c < 128 || c == '.' && !fraction; c = peek(0)) {
            at++;
            if (c == '.') {
                fraction = true;
            } else {
                count++;
                digits = digits << 4 | Character.digit(c, 16);
            }
        }
        if (count == 0) {
            return fail();
        }
        boolean scaled = (peek(0) | 0x20) == 'p';
        if (scaled) {
            at++;
            exponent();
            if (at < 0) {
                return 0;
            }
        }
        if (!fraction && !scaled && count < 16) {
            return digits;
        }
        return Double.parseDouble("0x" + Latin1.text(text, start, at - start) + (scaled ? "" : "p0"));
    }

    private double infOrNan() {
        if (skip("inf")) {
            skip("inity");
            return Double.POSITIVE_INFINITY;
        } else if (!skip("nan")) {
            return fail();
        }
        if (peek(0) == '(') {
            int end = 1;
            while (Character.isLetterOrDigit(peek(end)) && peek(end) < 128 || peek(end) == '_') {
                end++;
            }
            at += peek(end) == ')' ? end + 1 : 0;
        }
        return Double.NaN;
    }

    private boolean skip(String word) {
        for (int i = 0; i < word.length(); i++) {
            if ((peek(i) | 0x20) != word.charAt(i)) {
                return false;
            }
        }
        at += word.length();
        return true;
    }
}
