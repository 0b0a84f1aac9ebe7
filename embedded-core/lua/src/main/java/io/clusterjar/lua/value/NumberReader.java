package io.clusterjar.lua.value;

import org.jspecify.annotations.Nullable;

/**
 * Parses numbers like {@code strtod} in the C locale: a sign, then a decimal or hexadecimal number, {@code inf},
 * {@code infinity} or {@code nan}. Used by {@code tonumber}, the lexer and {@code cjson}.
 */
public final class NumberReader {
    /** The number of digits that always fit in a {@code long}. */
    private static final int LONG_DIGITS = 18;
    /** Integers up to this value and the powers of ten below are exact doubles, so one operation rounds correctly. */
    private static final long EXACT = 1L << 53;

    private static final double[] POWERS_OF_TEN = {
        1e0, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16, 1e17, 1e18, 1e19,
        1e20, 1e21, 1e22
    };

    private static final int MAX_EXPONENT = 100_000;

    private byte[] text = Latin1.EMPTY;
    private int end;
    private double value;

    public NumberReader() {}

    /**
     * Parses a whole text, or returns null. As in Lua, the text ends at its first NUL, and only white space may surround
     * the number.
     */
    static @Nullable Double parse(byte[] text) {
        NumberReader reader = new NumberReader();
        if (!reader.read(text, skipSpaces(text, 0)) || charAt(text, skipSpaces(text, reader.end)) != 0) {
            return null;
        }
        return reader.value;
    }

    private static int skipSpaces(byte[] text, int from) {
        int at = from;
        while (charAt(text, at) == ' ' || charAt(text, at) >= '\t' && charAt(text, at) <= '\r') {
            at++;
        }
        return at;
    }

    public double value() {
        return value;
    }

    /** Returns the index after the parsed number. */
    public int end() {
        return end;
    }

    private int charAt(int index) {
        return charAt(text, index);
    }

    private static int charAt(byte[] text, int index) {
        return index < text.length ? text[index] & 0xff : 0;
    }

    /** Returns the value of a hexadecimal digit, or -1. */
    public static int hexadecimal(int character) {
        if (isDigit(character)) {
            return character - '0';
        }
        int lower = character | 0x20;
        return lower >= 'a' && lower <= 'f' ? lower - 'a' + 10 : -1;
    }

    private static boolean isDigit(int character) {
        return character >= '0' && character <= '9';
    }

    /**
     * Detects numbers that C accepts but JSON does not, like {@code json_is_invalid_number}. The check is incomplete.
     */
    public static boolean isInvalidJson(byte[] text, int from) {
        int at = from;
        if (charAt(text, at) == '+') {
            return true;
        } else if (charAt(text, at) == '-') {
            at++;
        }
        if (charAt(text, at) == '0') {
            int second = charAt(text, at + 1);
            return (second | 0x20) == 'x' || isDigit(second);
        }
        return startsWithIgnoreCase(text, at, "inf") || startsWithIgnoreCase(text, at, "nan");
    }

    private static boolean startsWithIgnoreCase(byte[] text, int from, String word) {
        for (int i = 0; i < word.length(); i++) {
            if ((charAt(text, from + i) | 0x20) != word.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /** Parses the longest number at {@code from}. Returns false if there is none. */
    public boolean read(byte[] source, int from) {
        text = source;
        boolean isNegative = charAt(from) == '-';
        int start = isNegative || charAt(from) == '+' ? from + 1 : from;
        if (charAt(start) == '0' && (charAt(start + 1) | 0x20) == 'x' && readHexadecimal(start)
                || readDecimal(start)
                || readInfOrNan(start)) {
            value = Math.copySign(value, isNegative ? -1 : 1); // also sets the sign of NaN
            return true;
        }
        return false;
    }

    private boolean readInfOrNan(int start) {
        if (startsWithIgnoreCase(text, start, "inf")) {
            end = start + (startsWithIgnoreCase(text, start, "infinity") ? 8 : 3);
            value = Double.POSITIVE_INFINITY;
            return true;
        } else if (!startsWithIgnoreCase(text, start, "nan")) {
            return false;
        }
        end = start + 3;
        value = Double.NaN;
        if (charAt(end) == '(') { // optional payload, as in nan(abc)
            int at = end + 1;
            while (isDigit(charAt(at))
                    || charAt(at) == '_'
                    || (charAt(at) | 0x20) >= 'a' && (charAt(at) | 0x20) <= 'z') {
                at++;
            }
            end = charAt(at) == ')' ? at + 1 : end;
        }
        return true;
    }

    private boolean readHexadecimal(int start) {
        int at = start + 2;
        int digits = 0;
        long integer = 0;
        boolean hasPoint = false;
        while (hexadecimal(charAt(at)) >= 0 || charAt(at) == '.' && !hasPoint) {
            if (charAt(at) == '.') {
                hasPoint = true;
            } else {
                digits++;
                integer = integer << 4 | hexadecimal(charAt(at));
            }
            at++;
        }
        if (digits == 0) {
            return false;
        }
        end = skipExponent(at, 'p');
        if (end == at && !hasPoint && digits < 16) {
            value = integer;
            return true;
        }
        String number = Latin1.text(text, start, end - start);
        value = Double.parseDouble(end == at ? number + "p0" : number);
        return true;
    }

    /** Returns the end of the exponent at {@code from}, or {@code from} if there is none. */
    private int skipExponent(int from, char mark) {
        if ((charAt(from) | 0x20) != mark) {
            return from;
        }
        int at = from + 1;
        if (charAt(at) == '-' || charAt(at) == '+') {
            at++;
        }
        if (!isDigit(charAt(at))) {
            return from;
        }
        while (isDigit(charAt(at))) {
            at++;
        }
        return at;
    }

    private boolean readDecimal(int start) {
        int at = start;
        long digits = 0;
        int count = 0;
        int power = 0;
        boolean hasPoint = false;
        while (isDigit(charAt(at)) || charAt(at) == '.' && !hasPoint) {
            if (charAt(at) == '.') {
                hasPoint = true;
            } else {
                count++;
                power -= hasPoint ? 1 : 0;
                digits = count <= LONG_DIGITS ? digits * 10 + charAt(at) - '0' : digits;
            }
            at++;
        }
        if (count == 0) {
            return false;
        }
        end = skipExponent(at, 'e');
        power += end == at ? 0 : exponent(at + 1);
        if (count <= LONG_DIGITS && digits <= EXACT && Math.abs(power) < POWERS_OF_TEN.length) {
            value = power < 0 ? digits / POWERS_OF_TEN[-power] : digits * POWERS_OF_TEN[power];
        } else {
            value = Double.parseDouble(Latin1.text(text, start, end - start));
        }
        return true;
    }

    private int exponent(int from) {
        boolean isNegative = charAt(from) == '-';
        int exponent = 0;
        for (int at = isNegative || charAt(from) == '+' ? from + 1 : from; at < end; at++) {
            exponent = Math.min(MAX_EXPONENT, exponent * 10 + text[at] - '0');
        }
        return isNegative ? -exponent : exponent;
    }
}
