package io.clusterjar.lua.library;

import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaPointer;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.NumberReader;
import org.jspecify.annotations.Nullable;

/** A JSON tokeniser. A NUL byte ends the input. */
final class JsonTokenizer {
    /** Token types, with their names in error messages. */
    enum Kind {
        OBJECT_BEGIN("T_OBJ_BEGIN"),
        OBJECT_END("T_OBJ_END"),
        ARRAY_BEGIN("T_ARR_BEGIN"),
        ARRAY_END("T_ARR_END"),
        STRING("T_STRING"),
        NUMBER("T_NUMBER"),
        BOOLEAN("T_BOOLEAN"),
        NULL("T_NULL"),
        COLON("T_COLON"),
        COMMA("T_COMMA"),
        END("T_END"),
        ERROR("T_ERROR");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        boolean isValue() {
            return this == STRING || this == NUMBER || this == BOOLEAN || this == NULL;
        }
    }

    /** Work and memory are accounted in batches of this size. */
    private static final int TOKENS_PER_BATCH = 64;
    /** Estimated memory per decoded token. */
    private static final int TOKEN_BYTES = 16;

    private final LuaCall call;
    private final byte[] text;
    private final boolean allowsInvalidNumbers;
    private final NumberReader number = new NumberReader();
    private int position;
    private int count;

    private int index;
    private String found = "";
    private Object value = LuaPointer.NULL;

    JsonTokenizer(LuaCall call, byte[] text, boolean allowsInvalidNumbers) {
        this.call = call;
        this.text = text;
        this.allowsInvalidNumbers = allowsInvalidNumbers;
    }

    /** Returns the offset after the last token. */
    int position() {
        return position;
    }

    /** Returns the offset of the last token, or of the error. */
    int index() {
        return index;
    }

    /** Returns the description of the last token for error messages. */
    String found() {
        return found;
    }

    /** Returns the value of the last scalar token. */
    Object value() {
        return value;
    }

    private int charAt(int offset) {
        return offset < text.length ? text[offset] & 0xff : 0;
    }

    Kind next() {
        if (++count % TOKENS_PER_BATCH == 0) {
            call.trackAllocation(TOKENS_PER_BATCH * TOKEN_BYTES);
            call.consumeSteps(TOKENS_PER_BATCH);
        }
        int character = charAt(position);
        while (character == ' ' || character == '\t' || character == '\n' || character == '\r') {
            character = charAt(++position);
        }
        index = position;
        Kind kind = read(character);
        if (kind != Kind.ERROR) {
            found = kind.text;
        }
        return kind;
    }

    private Kind read(int character) {
        return switch (character) {
            case 0 -> Kind.END;
            case '{' -> single(Kind.OBJECT_BEGIN);
            case '}' -> single(Kind.OBJECT_END);
            case '[' -> single(Kind.ARRAY_BEGIN);
            case ']' -> single(Kind.ARRAY_END);
            case ',' -> single(Kind.COMMA);
            case ':' -> single(Kind.COLON);
            case '"' -> string();
            case '-', '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' ->
                allowsInvalidNumbers || !NumberReader.isInvalidJson(text, position)
                        ? number()
                        : error("invalid number");
            default -> literal();
        };
    }

    private Kind single(Kind kind) {
        position++;
        return kind;
    }

    private Kind error(String message) {
        index = position;
        found = message;
        return Kind.ERROR;
    }

    private Kind number() {
        if (!number.read(text, position)) {
            return error("invalid number");
        }
        position = number.end();
        value = number.value();
        return Kind.NUMBER;
    }

    private Kind literal() {
        if (skip("true")) {
            value = true;
            return Kind.BOOLEAN;
        } else if (skip("false")) {
            value = false;
            return Kind.BOOLEAN;
        } else if (skip("null")) {
            value = LuaPointer.NULL;
            return Kind.NULL;
        }
        boolean mayBeNumber = "+iInN".indexOf(charAt(position)) >= 0;
        return mayBeNumber && allowsInvalidNumbers && NumberReader.isInvalidJson(text, position)
                ? number()
                : error("invalid token");
    }

    private boolean skip(String word) {
        for (int i = 0; i < word.length(); i++) {
            if (charAt(position + i) != word.charAt(i)) {
                return false;
            }
        }
        position += word.length();
        return true;
    }

    private Kind string() {
        int from = position + 1;
        int end = endOfPlain(from);
        if (charAt(end) == '"') { // fast path without escapes
            call.trackAllocation(end - from);
            value = LuaString.copyOf(text, from, end - from);
            position = end + 1;
            return Kind.STRING;
        }
        LuaStringBuilder out = new LuaStringBuilder(call, end - from);
        position = from;
        while (true) {
            out.add(text, position, end - position);
            position = end;
            switch (charAt(position)) {
                case '"' -> {
                    position++;
                    value = out.build();
                    return Kind.STRING;
                }
                case '\\' -> {
                    String problem = escape(out);
                    if (problem != null) {
                        return error(problem);
                    }
                }
                default -> {
                    return error("unexpected end of string");
                }
            }
            end = endOfPlain(position);
        }
    }

    private int endOfPlain(int from) {
        int end = from;
        while (end < text.length && text[end] != '"' && text[end] != '\\' && text[end] != 0) {
            end++;
        }
        call.consumeSteps(end - from >> 4);
        return end;
    }

    /** Decodes the escape at the current position. Returns an error message, or null on success. */
    private @Nullable String escape(LuaStringBuilder out) {
        int letter = charAt(position + 1);
        if (letter == 'u') {
            return unicodeEscape(out) ? null : "invalid unicode escape code";
        }
        int which = "\"\\/btnfr".indexOf(letter);
        if (which < 0) {
            return "invalid escape code";
        }
        out.add("\"\\/\b\t\n\f\r".charAt(which));
        position += 2;
        return null;
    }

    private boolean unicodeEscape(LuaStringBuilder out) {
        int unit = hexadecimal(position + 2);
        if (unit < 0) {
            return false;
        } else if (!Character.isSurrogate((char) unit)) {
            putUtf8(out, unit);
            position += 6;
            return true;
        }
        if (!Character.isHighSurrogate((char) unit) || charAt(position + 6) != '\\' || charAt(position + 7) != 'u') {
            return false;
        }
        int low = hexadecimal(position + 8);
        if (low < 0 || !Character.isLowSurrogate((char) low)) {
            return false;
        }
        putUtf8(out, Character.toCodePoint((char) unit, (char) low));
        position += 12;
        return true;
    }

    private int hexadecimal(int from) {
        int unit = 0;
        for (int i = 0; i < 4; i++) {
            int digit = NumberReader.hexadecimal(charAt(from + i));
            if (digit < 0) {
                return -1;
            }
            unit = unit << 4 | digit;
        }
        return unit;
    }

    private static void putUtf8(LuaStringBuilder out, int codePoint) {
        if (codePoint < 0x80) {
            out.add(codePoint);
        } else if (codePoint < 0x800) {
            out.add(0xc0 | codePoint >> 6);
            out.add(0x80 | codePoint & 0x3f);
        } else {
            if (codePoint < 0x10000) {
                out.add(0xe0 | codePoint >> 12);
            } else {
                out.add(0xf0 | codePoint >> 18);
                out.add(0x80 | codePoint >> 12 & 0x3f);
            }
            out.add(0x80 | codePoint >> 6 & 0x3f);
            out.add(0x80 | codePoint & 0x3f);
        }
    }
}
