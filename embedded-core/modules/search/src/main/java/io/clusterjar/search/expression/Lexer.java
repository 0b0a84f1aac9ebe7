package io.clusterjar.search.expression;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.search.error.ErrorCode;
import io.clusterjar.search.error.SearchError;
import org.jspecify.annotations.Nullable;

/** Splits an expression into tokens, one at a time. Like Redis, it skips characters that start no token. */
final class Lexer {
    enum Kind {
        NUMBER,
        STRING,
        PROPERTY,
        SYMBOL,
        OPERATOR,
        NOT,
        OPEN,
        CLOSE,
        COMMA,
        END
    }

    /** A number only after a sign. Alone, Redis reads it as an unknown symbol. */
    static final String INFINITY = "inf";

    private final String source;
    private final boolean isStored;
    private int position;
    private Kind kind = Kind.END;
    private @Nullable Operator operator;

    // A syntax error shows the offset of the last token, and the text of the last token that had any.
    private int offset;
    private String text = "";

    Lexer(String source, boolean isStored) {
        this.source = source;
        this.isStored = isStored;
        advance();
    }

    Kind kind() {
        return kind;
    }

    /** Returns the number, the content of the string, or the name. */
    String text() {
        return text;
    }

    /** Returns the current token's operator, or null if it is of another kind. */
    @Nullable
    Operator operator() {
        return operator;
    }

    CommandError syntaxError() {
        return new SearchError(ErrorCode.EXPR, "Syntax error at offset " + offset + " near '" + text + "'");
    }

    void advance() {
        // Redis reads the sign in @n+1 as part of the number, which is then a syntax error.
        boolean afterOperand = isStored
                && switch (kind) {
                    case NUMBER, STRING, PROPERTY, SYMBOL, CLOSE -> true;
                    default -> false;
                };
        operator = null;
        while (position < source.length()) {
            int start = position;
            Kind found = read(afterOperand);
            if (found != null) {
                kind = found;
                offset = start;
                return;
            }
        }
        kind = Kind.END;
    }

    private @Nullable Kind read(boolean afterOperand) {
        char first = source.charAt(position);
        int digits = !afterOperand && (first == '-' || first == '+') ? position + 1 : position;
        if (isDigit(at(digits)) || (at(digits) == '.' && isDigit(at(digits + 1)))) {
            return readNumber(digits);
        } else if (digits > position && source.startsWith(INFINITY, digits)) {
            return takeNumber(digits + INFINITY.length());
        } else if (first == '\'' || first == '"') {
            return readString(first);
        } else if (first == '@' && (isNamePart(at(position + 1)) || isEscape(position + 1))) {
            position++;
            return readName(Kind.PROPERTY);
        } else if (isLetter(first)) {
            return readName(Kind.SYMBOL);
        }
        for (Operator candidate : Operator.values()) {
            if (source.startsWith(candidate.symbol, position)) {
                position += candidate.symbol.length();
                operator = candidate;
                return Kind.OPERATOR;
            }
        }
        position++;
        return switch (first) {
            case '!' -> Kind.NOT;
            case '(' -> Kind.OPEN;
            case ')' -> Kind.CLOSE;
            case ',' -> Kind.COMMA;
            default -> null;
        };
    }

    private Kind readNumber(int digits) {
        int end = skipDigits(digits);
        if (at(end) == '.') {
            end = skipDigits(end + 1);
        }
        if (at(end) == 'e' || at(end) == 'E') {
            int exponent = at(end + 1) == '-' || at(end + 1) == '+' ? end + 2 : end + 1;
            end = isDigit(at(exponent)) ? skipDigits(exponent) : end;
        }
        return takeNumber(end);
    }

    private Kind takeNumber(int end) {
        text = source.substring(position, end);
        position = end;
        return Kind.NUMBER;
    }

    private Kind readString(char quote) {
        int start = position++;
        StringBuilder content = new StringBuilder();
        while (at(position) != quote) {
            if (position >= source.length()) {
                offset = start;
                text = content.toString();
                throw syntaxError();
            }
            copyCharacter(content);
        }
        position++;
        text = content.toString();
        return Kind.STRING;
    }

    private Kind readName(Kind nameKind) {
        StringBuilder name = new StringBuilder();
        while (isNamePart(at(position)) || isEscape(position)) {
            copyCharacter(name);
        }
        text = name.toString();
        return nameKind;
    }

    private void copyCharacter(StringBuilder target) {
        if (isEscape(position)) {
            position++;
        }
        target.append(source.charAt(position++));
    }

    /** Returns true for a backslash before punctuation or a space. Any other backslash is an ordinary character. */
    private boolean isEscape(int index) {
        char next = at(index + 1);
        return at(index) == '\\' && next >= ' ' && next <= '~' && !isLetter(next) && !isDigit(next);
    }

    private int skipDigits(int from) {
        int index = from;
        while (isDigit(at(index))) {
            index++;
        }
        return index;
    }

    private char at(int index) {
        return index < source.length() ? source.charAt(index) : '\0';
    }

    private static boolean isNamePart(char c) {
        return isLetter(c) || isDigit(c) || c == '_' || c >= 0x80;
    }

    private static boolean isLetter(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}
