package io.clusterjar.search.query;

import io.clusterjar.search.query.Lexeme.Kind;
import org.jspecify.annotations.Nullable;

/** Splits a query into tokens. The longest token wins, and punctuation without a meaning is skipped. */
final class Lexer {

    private static final int NONE = -1;

    private final String query;
    private final boolean isDialect1;
    private int at;
    private boolean isInBrackets;
    private Lexeme last = new Lexeme(Kind.END, 0, "", false);

    /** The quote characters for which no closing one follows, so that the search is not repeated. */
    private String unclosedQuotes = "";

    Lexer(String query, int dialect) {
        this.query = query;
        this.isDialect1 = dialect == 1;
    }

    /** Returns the next token. The end of the query has the offset and the text of the last token. */
    Lexeme next() {
        Lexeme found = last.is(Kind.FIELD) && !isDialect1 ? comparison() : null;
        while (found == null && at < query.length()) {
            found = scan();
        }
        last = found == null ? new Lexeme(Kind.END, last.offset(), last.text(), false) : found;
        isInBrackets = last.is(Kind.OPEN_BRACKET) || (isInBrackets && !last.is(Kind.CLOSE_BRACKET));
        return last;
    }

    /** Removes each backslash that precedes punctuation or white space. */
    static String unescape(String text) {
        if (text.indexOf('\\') < 0) {
            return text;
        }
        StringBuilder plain = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            if (isEscape(text, i)) {
                i++;
            }
            plain.append(text.charAt(i));
        }
        return plain.toString();
    }

    private @Nullable Lexeme comparison() {
        while (isSpace(charAt(at))) {
            at++;
        }
        char first = charAt(at);
        boolean hasEquals = charAt(at + 1) == '=';
        if (first == '<' || first == '>' || (hasEquals && (first == '=' || first == '!'))) {
            int end = at + (hasEquals ? 2 : 1);
            return take(Kind.COMPARISON, at, end, end);
        }
        return null;
    }

    /** Returns the token at the current position, or skips one character and returns null. */
    private @Nullable Lexeme scan() {
        char c = query.charAt(at);
        Lexeme found = switch (c) {
            case '@' -> wordEnd(at + 1) == NONE ? null : named(Kind.FIELD);
            case '*' -> affix(at + 1, true);
            case '=' -> charAt(at + 1) == '>' ? arrow() : null;
            default -> value();
        };
        if (found != null) {
            return found;
        }
        Kind kind = punctuation(c);
        at++;
        return kind == null ? null : new Lexeme(kind, at - 1, last.text(), false);
    }

    private Lexeme arrow() {
        // Redis quotes the second character of the arrow and the one after it.
        return take(Kind.ARROW, at + 1, Math.min(at + 3, query.length()), at + 2);
    }

    private Lexeme named(Kind kind) {
        int end = wordEnd(at + 1);
        return take(kind, at + 1, end, end);
    }

    private @Nullable Lexeme value() {
        if (!isDialect1 && charAt(at) == 'w' && charAt(at + 1) == '\'') {
            int end = quotedEnd(at + 1);
            if (end != NONE) {
                boolean isParameter = charAt(at + 2) == '$' && wordEnd(at + 3) == end - 1;
                return take(Kind.PATTERN, at + (isParameter ? 3 : 2), end - 1, end, isParameter);
            }
        }
        Lexeme prefix = affix(at, false);
        if (prefix != null) {
            return prefix;
        }
        if (charAt(at) == '$') {
            return wordEnd(at + 1) == NONE ? null : named(Kind.PARAMETER);
        }
        int quotedEnd = quotedEnd(at);
        if (quotedEnd != NONE) {
            return take(Kind.QUOTED, at + 1, quotedEnd - 1, quotedEnd);
        }
        int numberEnd = numberEnd(at);
        int wordEnd = wordEnd(at);
        if (numberEnd != NONE && numberEnd >= wordEnd) {
            return take(Kind.NUMBER, at, numberEnd, numberEnd);
        }
        if (wordEnd == NONE) {
            return null;
        }
        boolean isMissing = !isDialect1 && query.substring(at, wordEnd).equalsIgnoreCase("ismissing");
        return take(isMissing ? Kind.IS_MISSING : Kind.WORD, at, wordEnd, wordEnd);
    }

    /** Reads a word, number, parameter or quoted string that has a star on at least one side. */
    private @Nullable Lexeme affix(int start, boolean hasLeadingStar) {
        boolean isParameter = !isDialect1 && charAt(start) == '$';
        int quotedEnd = quotedEnd(start);
        int end = isParameter ? wordEnd(start + 1) : Math.max(quotedEnd, Math.max(wordEnd(start), numberEnd(start)));
        boolean hasTrailingStar = end != NONE && charAt(end) == '*';
        if (end == NONE || !(hasLeadingStar || hasTrailingStar)) {
            return null;
        }
        Kind kind = !hasLeadingStar ? Kind.PREFIX : hasTrailingStar ? Kind.INFIX : Kind.SUFFIX;
        int from = isParameter || quotedEnd != NONE ? start + 1 : start;
        return take(kind, from, quotedEnd == NONE ? end : end - 1, hasTrailingStar ? end + 1 : end, isParameter);
    }

    private Lexeme take(Kind kind, int textFrom, int textTo, int end) {
        return take(kind, textFrom, textTo, end, false);
    }

    private Lexeme take(Kind kind, int textFrom, int textTo, int end, boolean isParameter) {
        Lexeme token = new Lexeme(kind, at, query.substring(textFrom, textTo), isParameter);
        at = end;
        return token;
    }

    private int wordEnd(int start) {
        int end = start;
        while (end < query.length()) {
            if (isEscape(query, end)) {
                end += 2;
            } else if (isWordCharacter(query.charAt(end))) {
                end++;
            } else {
                break;
            }
        }
        return end == start ? NONE : end;
    }

    private int quotedEnd(int start) {
        char quote = charAt(start);
        if (isDialect1 || (quote != '"' && quote != '\'') || unclosedQuotes.indexOf(quote) >= 0) {
            return NONE;
        }
        for (int i = start + 1; i < query.length(); i++) {
            if (query.charAt(i) == quote) {
                return i + 1;
            }
            if (query.charAt(i) == '\\') {
                i++;
            }
        }
        unclosedQuotes += quote;
        return NONE;
    }

    private int numberEnd(int start) {
        char sign = charAt(start);
        int from = sign == '-' || sign == '+' ? start + 1 : start;
        if (query.regionMatches(!isDialect1, from, "inf", 0, 3)) {
            // Outside a range, "-info" is a negated word.
            return isInBrackets || wordEnd(from) == from + 3 ? from + 3 : NONE;
        }
        int end = digitsEnd(from);
        if (isDialect1 && (sign == '+' || end == from)) {
            return NONE;
        }
        if (charAt(end) == '.' && digitsEnd(end + 1) > end + 1) {
            end = digitsEnd(end + 1);
        }
        if (end == from) {
            return NONE;
        }
        if (charAt(end) == 'e' || charAt(end) == 'E') {
            int digits = charAt(end + 1) == '-' || charAt(end + 1) == '+' ? end + 2 : end + 1;
            return digitsEnd(digits) > digits ? digitsEnd(digits) : end;
        }
        return end;
    }

    private int digitsEnd(int start) {
        int end = start;
        while (charAt(end) >= '0' && charAt(end) <= '9') {
            end++;
        }
        return end;
    }

    private char charAt(int index) {
        return index < query.length() ? query.charAt(index) : '\0';
    }

    private static boolean isEscape(String text, int index) {
        if (text.charAt(index) != '\\' || index + 1 == text.length()) {
            return false;
        }
        char next = text.charAt(index + 1);
        return next == '_' || isSpace(next) || (next > ' ' && next < 0x7f && !isWordCharacter(next));
    }

    private static boolean isSpace(char c) {
        return c == ' ' || (c >= '\t' && c <= '\r');
    }

    private static boolean isWordCharacter(char c) {
        return c > 0x7f || c == '_' || Character.isLetterOrDigit(c);
    }

    private static @Nullable Kind punctuation(char c) {
        return switch (c) {
            case '"' -> Kind.QUOTE;
            case '|' -> Kind.OR;
            case '-' -> Kind.MINUS;
            case '~' -> Kind.TILDE;
            case '*' -> Kind.STAR;
            case '%' -> Kind.PERCENT;
            case ':' -> Kind.COLON;
            case ';' -> Kind.SEMICOLON;
            case '(' -> Kind.OPEN;
            case ')' -> Kind.CLOSE;
            case '{' -> Kind.OPEN_BRACE;
            case '}' -> Kind.CLOSE_BRACE;
            case '[' -> Kind.OPEN_BRACKET;
            case ']' -> Kind.CLOSE_BRACKET;
            default -> null;
        };
    }
}
