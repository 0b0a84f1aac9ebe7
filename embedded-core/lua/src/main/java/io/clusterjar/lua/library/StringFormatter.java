package io.clusterjar.lua.library;

import io.clusterjar.lua.value.Latin1;
import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaNumbers;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.PrintfNumbers;

/**
 * One call of {@code string.format}, which supports a subset of C's {@code printf}. As in C, a NUL byte ends an item's
 * output, except for {@code %q} and long strings.
 */
final class StringFormatter {
    private static final int ESCAPE = '%';
    private static final int MAX_FLAGS = 5;
    private static final int DEFAULT_PRECISION = 6;
    /** A string of at least this length is copied unformatted if it has no precision. */
    private static final int LONG_STRING = 100;

    private static final int LEFT = 1;
    private static final int PLUS = 2;
    private static final int SPACE = 4;
    private static final int ALTERNATIVE = 8;
    private static final int ZERO = 16;

    private static final byte[] HEXADECIMAL = {'0', 'x'};
    private static final byte[] HEXADECIMAL_CAPITAL = {'0', 'X'};
    private static final byte[] MINUS = {'-'};
    private static final byte[] POSITIVE = {'+'};
    private static final byte[] BLANK = {' '};

    private final LuaCall call;
    private final byte[] format;
    private final LuaStringBuilder out;
    private int at;

    // the current format item
    private int flags;
    private int width;
    /** -1 if not specified. */
    private int precision;

    /** Scratch buffer for a number before it is padded. */
    private byte[] text = Latin1.EMPTY;

    StringFormatter(LuaCall call) {
        this.call = call;
        format = call.string(1).bytes();
        out = new LuaStringBuilder(call, format.length + 16);
    }

    LuaString format() {
        int argument = 1;
        while (at < format.length) {
            int start = at;
            while (at < format.length && format[at] != ESCAPE) {
                at++;
            }
            out.add(format, start, at - start);
            if (at == format.length) {
                break;
            }
            at++;
            if (peek() == ESCAPE) {
                at++;
                out.add(ESCAPE);
                continue;
            }
            if (++argument > call.count()) {
                throw call.argumentError(argument, "no value");
            }
            readItem();
            put(peek(), argument);
            at++;
        }
        return out.build();
    }

    private int peek() {
        return at < format.length ? format[at] & 0xff : 0;
    }

    private void readItem() {
        flags = 0;
        int first = at;
        for (int flag = flag(peek()); flag != 0; flag = flag(peek())) {
            flags |= flag;
            at++;
        }
        if (at - first > MAX_FLAGS) {
            throw call.error("invalid format (repeated flags)");
        }
        width = readTwoDigits();
        precision = -1;
        if (peek() == '.') {
            at++;
            precision = readTwoDigits();
        }
        if (CharacterClasses.isDigit(peek())) {
            throw call.error("invalid format (width or precision too long)");
        }
    }

    private static int flag(int c) {
        return switch (c) {
            case '-' -> LEFT;
            case '+' -> PLUS;
            case ' ' -> SPACE;
            case '#' -> ALTERNATIVE;
            case '0' -> ZERO;
            default -> 0;
        };
    }

    private int readTwoDigits() {
        int value = 0;
        for (int i = 0; i < 2 && CharacterClasses.isDigit(peek()); i++) {
            value = value * 10 + peek() - '0';
            at++;
        }
        return value;
    }

    private boolean hasFlag(int flag) {
        return (flags & flag) != 0;
    }

    private void put(int conversion, int argument) {
        switch (conversion) {
            case 'c' -> putCharacter(LuaNumbers.toInt(call.number(argument)) & 0xff);
            case 'd', 'i' -> putSigned(LuaNumbers.toLong(call.number(argument)));
            case 'o', 'u', 'x', 'X' -> putUnsigned(LuaNumbers.toUnsigned(call.number(argument)), conversion);
            case 'e', 'E', 'f', 'g', 'G' -> putDouble(call.number(argument), conversion);
            case 'q' -> putQuoted(call.string(argument).bytes());
            case 's' -> putString(call.string(argument).bytes());
            default -> {
                String name = conversion == 0 ? "" : String.valueOf((char) conversion);
                throw call.error("invalid option '%" + name + "' to 'format'");
            }
        }
    }

    // ---- strings

    private void putCharacter(int c) {
        if (!hasFlag(LEFT)) {
            out.fill(' ', width - 1);
        }
        if (c != 0) {
            out.add(c);
            if (hasFlag(LEFT)) {
                out.fill(' ', width - 1);
            }
        }
    }

    private void putString(byte[] string) {
        if (precision < 0 && string.length >= LONG_STRING) {
            out.add(string, 0, string.length);
            return;
        }
        int maxLength = precision < 0 ? string.length : Math.min(precision, string.length);
        int length = 0;
        while (length < maxLength && string[length] != 0) {
            length++;
        }
        if (!hasFlag(LEFT)) {
            out.fill(' ', width - length);
        }
        out.add(string, 0, length);
        if (hasFlag(LEFT)) {
            out.fill(' ', width - length);
        }
    }

    /** Writes {@code %q}: a Lua string literal. */
    private void putQuoted(byte[] string) {
        out.add('"');
        for (byte c : string) {
            switch (c) {
                case '"', '\\', '\n' -> {
                    out.add('\\');
                    out.add(c);
                }
                case '\r' -> {
                    out.add('\\');
                    out.add('r');
                }
                case 0 -> {
                    out.add('\\');
                    out.fill('0', 3);
                }
                default -> out.add(c);
            }
        }
        out.add('"');
    }

    // ---- numbers

    private byte[] sign(boolean negative) {
        return negative ? MINUS : hasFlag(PLUS) ? POSITIVE : hasFlag(SPACE) ? BLANK : Latin1.EMPTY;
    }

    private void putSigned(long value) {
        putInteger(sign(value < 0), Math.abs(value), 10, 'd'); // abs(Long.MIN_VALUE) is correct as unsigned
    }

    private void putUnsigned(long value, int conversion) {
        byte[] prefix = Latin1.EMPTY;
        if (hasFlag(ALTERNATIVE) && value != 0) {
            prefix = conversion == 'x' ? HEXADECIMAL : conversion == 'X' ? HEXADECIMAL_CAPITAL : Latin1.EMPTY;
        }
        putInteger(prefix, value, conversion == 'u' ? 10 : conversion == 'o' ? 8 : 16, conversion);
    }

    /** Writes an unsigned integer: the prefix, zeros up to the precision, then the digits. */
    private void putInteger(byte[] prefix, long value, int radix, int conversion) {
        byte[] digits = new byte[22];
        int start = digits.length;
        int ten = conversion == 'X' ? 'A' : 'a';
        for (long rest = value; rest != 0; rest = Long.divideUnsigned(rest, radix)) {
            int digit = (int) Long.remainderUnsigned(rest, radix);
            digits[--start] = (byte) (digit < 10 ? '0' + digit : ten + digit - 10);
        }
        int length = digits.length - start;
        int zeros = Math.max((precision < 0 ? 1 : precision) - length, 0);
        if (conversion == 'o' && hasFlag(ALTERNATIVE) && zeros == 0) {
            zeros = 1;
        }
        if (precision < 0 && hasFlag(ZERO) && !hasFlag(LEFT)) {
            zeros = Math.max(zeros, width - prefix.length - length);
        }
        putPadded(prefix, zeros, digits, start, length);
    }

    private void putDouble(double value, int conversion) {
        boolean upperCase = conversion < 'a';
        byte[] sign = sign(Double.doubleToRawLongBits(value) < 0);
        if (Double.isNaN(value) || Double.isInfinite(value)) {
            String name = Double.isNaN(value) ? upperCase ? "NAN" : "nan" : upperCase ? "INF" : "inf";
            putPadded(sign, 0, Latin1.bytes(name), 0, name.length());
            return;
        }
        int places = precision < 0 ? DEFAULT_PRECISION : precision;
        boolean alternative = hasFlag(ALTERNATIVE);
        if (text.length == 0) {
            text = new byte[PrintfNumbers.MAX_LENGTH];
        }
        int length = switch (conversion) {
            case 'f' -> PrintfNumbers.fixed(value, places, alternative, text, 0);
            case 'e', 'E' -> PrintfNumbers.scientific(value, places, alternative, text, 0);
            default -> PrintfNumbers.general(value, places, alternative, text, 0);
        };
        if (upperCase) {
            for (int i = 0; i < length; i++) {
                text[i] = text[i] == 'e' ? (byte) 'E' : text[i];
            }
        }
        int zeros = hasFlag(ZERO) && !hasFlag(LEFT) ? Math.max(width - sign.length - length, 0) : 0;
        putPadded(sign, zeros, text, 0, length);
    }

    private void putPadded(byte[] prefix, int zeros, byte[] digits, int start, int length) {
        int blanks = width - prefix.length - zeros - length;
        if (!hasFlag(LEFT)) {
            out.fill(' ', blanks);
        }
        out.add(prefix, 0, prefix.length);
        out.fill('0', zeros);
        out.add(digits, start, length);
        if (hasFlag(LEFT)) {
            out.fill(' ', blanks);
        }
    }
}
