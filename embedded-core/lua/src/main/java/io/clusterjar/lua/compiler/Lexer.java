package io.clusterjar.lua.compiler;

import io.clusterjar.lua.value.Latin1;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaNumbers;
import io.clusterjar.lua.value.LuaString;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Splits source into tokens ({@code llex.c}). A single-character token is that character's code; the others start at
 * 257.
 */
final class Lexer {
    static final int AND = 257;
    static final int BREAK = 258;
    static final int DO = 259;
    static final int ELSE = 260;
    static final int ELSEIF = 261;
    static final int END = 262;
    static final int FALSE = 263;
    static final int FOR = 264;
    static final int FUNCTION = 265;
    static final int IF = 266;
    static final int IN = 267;
    static final int LOCAL = 268;
    static final int NIL = 269;
    static final int NOT = 270;
    static final int OR = 271;
    static final int REPEAT = 272;
    static final int RETURN = 273;
    static final int THEN = 274;
    static final int TRUE = 275;
    static final int UNTIL = 276;
    static final int WHILE = 277;
    static final int CONCAT = 278;
    static final int DOTS = 279;
    static final int EQ = 280;
    static final int GE = 281;
    static final int LE = 282;
    static final int NE = 283;
    static final int NUMBER = 284;
    static final int NAME = 285;
    static final int STRING = 286;
    static final int EOS = 287;
    /** For errors that do not refer to a token. */
    static final int NO_TOKEN = 0;

    private static final List<String> TEXTS = List.of(
            "and",
            "break",
            "do",
            "else",
            "elseif",
            "end",
            "false",
            "for",
            "function",
            "if",
            "in",
            "local",
            "nil",
            "not",
            "or",
            "repeat",
            "return",
            "then",
            "true",
            "until",
            "while",
            "..",
            "...",
            "==",
            ">=",
            "<=",
            "~=",
            "<number>",
            "<name>",
            "<string>",
            "<eof>");
    private static final Map<LuaString, Integer> RESERVED = new HashMap<>();

    static {
        for (int token = AND; token <= WHILE; token++) {
            RESERVED.put(LuaString.of(TEXTS.get(token - AND)), token);
        }
    }

    private static final int END_OF_SOURCE = -1;

    private final LuaString name;
    private final String chunk;
    private final Supplier<byte[]> pieces;
    /** The current piece of the source. */
    private byte[] source;

    private int position;
    private int current;
    /** The text of the token being scanned, also used in error messages. */
    private final Buffer buffer = new Buffer();

    private int line = 1;
    /** The line of the previous token. */
    private int lastLine = 1;

    private int token;
    private double number;
    private LuaString string = LuaString.EMPTY;

    private int aheadToken = EOS;
    private double aheadNumber;
    private LuaString aheadString = LuaString.EMPTY;

    private static final class Buffer extends ByteArrayOutputStream {
        /** Returns the text up to the first NUL, like a C string. */
        String text() {
            int end = 0;
            while (end < count && buf[end] != 0) {
                end++;
            }
            return new String(buf, 0, end, StandardCharsets.ISO_8859_1);
        }

        LuaString part(int from, int less) {
            return LuaString.copyOf(buf, from, count - from - less);
        }
    }

    Lexer(LuaString name, Supplier<byte[]> pieces) {
        this.name = name;
        chunk = ChunkName.of(name);
        this.pieces = pieces;
        source = pieces.get();
        advance();
    }

    /** Returns the chunk name used in run-time errors. */
    String chunk() {
        return chunk;
    }

    int token() {
        return token;
    }

    double number() {
        return number;
    }

    LuaString string() {
        return string;
    }

    int line() {
        return line;
    }

    int lastLine() {
        return lastLine;
    }

    void next() {
        lastLine = line;
        if (aheadToken != EOS) {
            token = aheadToken;
            number = aheadNumber;
            string = aheadString;
            aheadToken = EOS;
        } else {
            token = scan();
        }
    }

    int lookAhead() {
        double numberNow = number;
        LuaString stringNow = string;
        aheadToken = scan();
        aheadNumber = number;
        aheadString = string;
        number = numberNow;
        string = stringNow;
        return aheadToken;
    }

    LuaError error(String message) {
        return error(message, token);
    }

    LuaError error(String message, int near) {
        String where = ChunkName.forSyntaxError(name) + ":" + line + ": " + message;
        String text = near == NO_TOKEN ? where : where + " near '" + tokenText(near) + "'";
        return LuaError.handled(LuaString.of(Latin1.bytes(text)));
    }

    private String tokenText(int near) {
        return near == NAME || near == STRING || near == NUMBER ? buffer.text() : text(near);
    }

    /** Returns the text of a token for error messages. */
    static String text(int token) {
        if (token >= AND) {
            return TEXTS.get(token - AND);
        }
        return token < ' ' || token == 127
                ? "char(" + token + ")"
                : new String(new byte[] {(byte) token}, StandardCharsets.ISO_8859_1);
    }

    private void advance() {
        current = position < source.length ? source[position++] & 0xff : nextPiece();
    }

    private int nextPiece() {
        source = pieces.get();
        position = Math.min(source.length, 1);
        return position > 0 ? source[0] & 0xff : END_OF_SOURCE;
    }

    private void save(int character) {
        buffer.write(character);
    }

    private void saveAndAdvance() {
        buffer.write(current);
        advance();
    }

    private boolean isNewLine() {
        return current == '\n' || current == '\r';
    }

    private void newLine() {
        int old = current;
        advance();
        if (isNewLine() && current != old) {
            advance(); // \n\r or \r\n
        }
        line++;
    }

    private static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    private static boolean isNameChar(int c) {
        return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c == '_' || isDigit(c);
    }

    private boolean saveIf(char one, char other) {
        if (current != one && current != other) {
            return false;
        }
        saveAndAdvance();
        return true;
    }

    private int scan() {
        buffer.reset();
        while (true) {
            switch (current) {
                case '\n', '\r' -> newLine();
                case ' ', '\t', '\f', 0x0b -> advance();
                case '-' -> {
                    advance();
                    if (current != '-') {
                        return '-';
                    }
                    skipComment();
                }
                case '[' -> {
                    int level = longBracket();
                    if (level >= 0) {
                        string = longString(level, false);
                        return STRING;
                    } else if (level == -1) {
                        return '[';
                    }
                    throw error("invalid long string delimiter", STRING);
                }
                case '=' -> {
                    return orEqual('=', EQ);
                }
                case '<' -> {
                    return orEqual('<', LE);
                }
                case '>' -> {
                    return orEqual('>', GE);
                }
                case '~' -> {
                    return orEqual('~', NE);
                }
                case '"', '\'' -> {
                    string = shortString(current);
                    return STRING;
                }
                case '.' -> {
                    return dots();
                }
                case END_OF_SOURCE -> {
                    return EOS;
                }
                default -> {
                    return scanName();
                }
            }
        }
    }

    private int orEqual(int alone, int withEqual) {
        advance();
        if (current != '=') {
            return alone;
        }
        advance();
        return withEqual;
    }

    private int dots() {
        saveAndAdvance();
        if (saveIf('.', '.')) {
            return saveIf('.', '.') ? DOTS : CONCAT;
        }
        return isDigit(current) ? numeral() : '.';
    }

    private int scanName() {
        if (isDigit(current)) {
            return numeral();
        } else if (!isNameChar(current)) {
            int character = current;
            advance();
            return character;
        }
        do {
            saveAndAdvance();
        } while (isNameChar(current));
        string = buffer.part(0, 0);
        return RESERVED.getOrDefault(string, NAME);
    }

    private int numeral() {
        do {
            saveAndAdvance();
        } while (isDigit(current) || current == '.');
        if (saveIf('E', 'e')) {
            saveIf('+', '-');
        }
        while (isNameChar(current)) {
            saveAndAdvance();
        }
        Double value = LuaNumbers.parse(buffer.part(0, 0));
        if (value == null) {
            throw error("malformed number", NUMBER);
        }
        number = value;
        return NUMBER;
    }

    private void skipComment() {
        advance();
        if (current == '[') {
            int level = longBracket();
            buffer.reset(); // longBracket may have written to it
            if (level >= 0) {
                longString(level, true);
                buffer.reset();
                return;
            }
        }
        while (!isNewLine() && current != END_OF_SOURCE) {
            advance();
        }
    }

    /**
     * Scans a long bracket up to its second bracket. Returns the number of {@code =} signs, -1 for a single bracket, or
     * less if it is malformed.
     */
    private int longBracket() {
        int count = 0;
        int bracket = current;
        saveAndAdvance();
        while (current == '=') {
            saveAndAdvance();
            count++;
        }
        return current == bracket ? count : -count - 1;
    }

    private LuaString longString(int level, boolean comment) {
        saveAndAdvance(); // the second bracket
        if (isNewLine()) {
            newLine();
        }
        while (true) {
            switch (current) {
                case END_OF_SOURCE -> throw error(comment ? "unfinished long comment" : "unfinished long string", EOS);
                case '[' -> {
                    if (longBracket() == level) {
                        saveAndAdvance();
                        if (level == 0) {
                            throw error("nesting of [[...]] is deprecated", '[');
                        }
                    }
                }
                case ']' -> {
                    if (longBracket() == level) {
                        saveAndAdvance();
                        return comment ? LuaString.EMPTY : buffer.part(2 + level, 2 + level);
                    }
                }
                case '\n', '\r' -> {
                    save('\n');
                    newLine();
                    if (comment) {
                        buffer.reset();
                    }
                }
                default -> {
                    if (comment) {
                        advance();
                    } else {
                        saveAndAdvance();
                    }
                }
            }
        }
    }

    private LuaString shortString(int delimiter) {
        saveAndAdvance();
        while (current != delimiter) {
            switch (current) {
                case END_OF_SOURCE -> throw error("unfinished string", EOS);
                case '\n', '\r' -> throw error("unfinished string", STRING);
                case '\\' -> escape();
                default -> saveAndAdvance();
            }
        }
        saveAndAdvance();
        return buffer.part(1, 1);
    }

    private void escape() {
        advance();
        switch (current) {
            case 'a' -> escaped(7);
            case 'b' -> escaped('\b');
            case 'f' -> escaped('\f');
            case 'n' -> escaped('\n');
            case 'r' -> escaped('\r');
            case 't' -> escaped('\t');
            case 'v' -> escaped(0x0b);
            case '\n', '\r' -> {
                save('\n');
                newLine();
            }
            case END_OF_SOURCE -> {} // the caller reports the error
            default -> {
                if (!isDigit(current)) {
                    saveAndAdvance();
                    return;
                }
                int value = 0;
                for (int i = 0; i < 3 && isDigit(current); i++) {
                    value = 10 * value + current - '0';
                    advance();
                }
                if (value > 255) {
                    throw error("escape sequence too large", STRING);
                }
                save(value);
            }
        }
    }

    private void escaped(int character) {
        save(character);
        advance();
    }
}
