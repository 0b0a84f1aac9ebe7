package io.clusterjar.json.value;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.util.Bytes;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Parses JSON text (RFC 8259). Errors are {@link CommandError}s with the module's text, line and column. */
public final class JsonParser {
    private static final int END = -1;
    private static final int MAX_EXACT_DIGITS = 15;
    private static final int MAX_LONG_DIGITS = 18;
    private static final int MAX_INTEGER_DIGITS = 20;

    private final byte[] text;
    private final @Nullable ElementType floatType;
    private final LongPredicate hasMemoryFor;
    private final ParseMemory memory;
    private int at;

    private JsonParser(byte[] text, @Nullable ElementType floatType, LongPredicate hasMemoryFor) {
        this.text = text;
        this.floatType = floatType;
        this.hasMemoryFor = hasMemoryFor;
        this.memory = new ParseMemory(hasMemoryFor);
    }

    public static JsonValue parse(byte[] text) {
        return parse(text, null, _ -> true);
    }

    /**
     * Parses one value.
     *
     * @param floatType the type to which arrays of numbers are rounded, or null to keep numbers as they are
     * @param hasMemoryFor called at intervals; parsing fails if it returns false
     */
    public static JsonValue parse(byte[] text, @Nullable ElementType floatType, LongPredicate hasMemoryFor) {
        JsonParser parser = new JsonParser(Utf8.require(text), floatType, hasMemoryFor);
        JsonValue value = parser.value(0);
        if (parser.skipSpace() != END) {
            throw parser.errorAtNext("trailing characters");
        }
        return value;
    }

    private JsonValue value(int depth) {
        memory.countValue();
        int c = skipSpace();
        if ((c == '[' || c == '{') && depth == JsonValue.MAX_DEPTH) {
            throw errorAtNext("recursion limit exceeded");
        }
        return switch (c) {
            case '{' -> object(depth + 1);
            case '[' -> array(depth + 1);
            case '"' -> JsonString.of(string());
            case 't' -> word("true", JsonBoolean.TRUE);
            case 'f' -> word("false", JsonBoolean.FALSE);
            case 'n' -> word("null", JsonNull.NULL);
            case '-', '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' -> number();
            default -> throw unexpected("a value", "expected value");
        };
    }

    private JsonValue word(String word, JsonValue value) {
        for (int i = 0; i < word.length(); i++) {
            if (peek() != word.charAt(i)) {
                throw unexpected("a value", "expected ident");
            }
            at++;
        }
        return value;
    }

    private JsonArray array(int depth) {
        JsonArray array = new JsonArray();
        at++;
        while (hasNext(array.size() == 0, ']', "a list")) {
            JsonValue element = value(depth);
            if (floatType != null && element instanceof JsonNumber number && (array.size() == 0 || array.isPacked())) {
                array.addRounded(round(number, floatType), floatType);
            } else {
                array.add(element);
            }
        }
        array.trimToSize();
        return array;
    }

    private double round(JsonNumber number, ElementType type) {
        double rounded = type.round(number.doubleValue());
        if (Double.isInfinite(rounded)) {
            skipSpace();
            throw errorAtNext("value out of range for " + type);
        }
        return rounded;
    }

    private JsonObject object(int depth) {
        JsonObject object = new JsonObject();
        at++;
        while (hasNext(object.size() == 0, '}', "an object")) {
            if (peek() != '"') {
                throw unexpected("a value", "key must be a string");
            }
            String name = memory.name(string());
            if (skipSpace() != ':') {
                throw unexpected("an object", "expected `:`");
            }
            at++;
            object.put(name, value(depth));
        }
        object.trimToSize();
        return object;
    }

    /** Moves to the next child and returns true, or consumes the closing bracket. */
    private boolean hasNext(boolean first, char close, String container) {
        int c = skipSpace();
        if (c == close) {
            at++;
            return false;
        }
        if (c == END || (!first && c != ',')) {
            throw unexpected(container, "expected `,` or `" + close + "`");
        }
        if (!first) {
            at++;
            if (skipSpace() == close) {
                throw errorAtNext("trailing comma");
            }
        }
        return true;
    }

    private JsonNumber number() {
        int start = at;
        boolean negative = accept('-');
        int first = at;
        if (!accept('0')) {
            digits();
        } else if (isDigit(peek())) {
            throw errorAtNext("invalid number");
        }
        int integerEnd = at;
        if (accept('.')) {
            digits();
        }
        int fractionEnd = at;
        if (accept('e') || accept('E')) {
            if (!accept('+')) {
                accept('-');
            }
            digits();
        }
        if (at == integerEnd) {
            JsonInteger integer = integer(first, negative);
            if (integer != null) {
                return integer;
            }
        } else if (at == fractionEnd && at - first - 1 <= MAX_EXACT_DIGITS) {
            // Both operands are exact, so the quotient is correctly rounded.
            double quotient = digitsValue(first) / powerOfTen(at - integerEnd - 1);
            return new JsonDouble(negative ? -quotient : quotient);
        }
        double value = Double.parseDouble(Bytes.text(text, start, at - start));
        if (Double.isInfinite(value)) {
            throw error("number out of range", at);
        }
        return new JsonDouble(value);
    }

    /** Returns the integer that ends at the current position, or null for -0 and beyond 64 bits. */
    private @Nullable JsonInteger integer(int first, boolean negative) {
        if (at - first <= MAX_LONG_DIGITS) {
            long value = digitsValue(first);
            return negative && value == 0 ? null : JsonInteger.of(negative ? -value : value);
        }
        if (at - first > MAX_INTEGER_DIGITS) {
            return null;
        }
        BigInteger value = new BigInteger(Bytes.text(text, first, at - first));
        if (negative) {
            return value.negate().bitLength() < Long.SIZE ? JsonInteger.of(-value.longValue()) : null;
        }
        return value.bitLength() <= Long.SIZE ? JsonInteger.ofUnsigned(value.longValue()) : null;
    }

    private long digitsValue(int first) {
        long value = 0;
        for (int i = first; i < at; i++) {
            if (text[i] != '.') {
                value = value * 10 + text[i] - '0';
            }
        }
        return value;
    }

    private static double powerOfTen(int exponent) {
        double power = 1;
        for (int i = 0; i < exponent; i++) {
            power *= 10;
        }
        return power;
    }

    private void digits() {
        if (!isDigit(peek())) {
            throw unexpected("a value", "invalid number");
        }
        while (isDigit(peek())) {
            at++;
        }
    }

    private static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    private byte[] string() {
        int from = ++at;
        ByteOutput unescaped = null;
        while (true) {
            int c = nextInString();
            if (c == '"') {
                if (unescaped == null) {
                    return Arrays.copyOfRange(text, from, at - 1);
                }
                unescaped.write(text, from, at - 1);
                return unescaped.toBytes();
            }
            if (c == '\\') {
                if (unescaped == null) {
                    unescaped = new ByteOutput(text.length, hasMemoryFor);
                }
                unescaped.write(text, from, at - 1);
                escape(unescaped);
                from = at;
            } else if (c < ' ') {
                throw error("control character (\\u0000-\\u001F) found while parsing a string", at);
            }
        }
    }

    private void escape(ByteOutput out) {
        int c = nextInString();
        int known = "\"\\/bfnrt".indexOf(c);
        if (known >= 0) {
            out.write("\"\\/\b\f\n\r\t".charAt(known));
        } else if (c == 'u') {
            byte[] utf8 = Bytes.utf8(Character.toString(codePoint()));
            out.write(utf8, 0, utf8.length);
        } else {
            throw error("invalid escape", at);
        }
    }

    private int codePoint() {
        char high = hexUnit();
        if (!Character.isSurrogate(high)) {
            return high;
        }
        if (Character.isHighSurrogate(high)) {
            if (nextInString() != '\\' || nextInString() != 'u') {
                throw error("unexpected end of hex escape", at);
            }
            char low = hexUnit();
            if (Character.isLowSurrogate(low)) {
                return Character.toCodePoint(high, low);
            }
        }
        throw error("lone leading surrogate in hex escape", at);
    }

    private char hexUnit() {
        int unit = 0;
        for (int i = 0; i < 4; i++) {
            unit = unit << 4 | Character.digit(nextInString(), 16);
        }
        if (unit < 0) {
            throw error("invalid escape", at);
        }
        return (char) unit;
    }

    private int nextInString() {
        if (at == text.length) {
            throw error("EOF while parsing a string", at);
        }
        return text[at++] & 0xff;
    }

    private int peek() {
        return at < text.length ? text[at] & 0xff : END;
    }

    private boolean accept(char c) {
        if (peek() != c) {
            return false;
        }
        at++;
        return true;
    }

    /** Skips whitespace and returns the next byte without consuming it. */
    private int skipSpace() {
        int c = peek();
        while (c == ' ' || c == '\n' || c == '\t' || c == '\r') {
            at++;
            c = peek();
        }
        return c;
    }

    private CommandError unexpected(String construct, String problem) {
        return errorAtNext(peek() == END ? "EOF while parsing " + construct : problem);
    }

    private CommandError errorAtNext(String problem) {
        return error(problem, Math.min(at + 1, text.length));
    }

    private CommandError error(String problem, int consumed) {
        int line = 1;
        int lineStart = 0;
        for (int i = 0; i < consumed; i++) {
            if (text[i] == '\n') {
                line++;
                lineStart = i + 1;
            }
        }
        return new CommandError(problem + " at line " + line + " column " + (consumed - lineStart));
    }
}
