package io.clusterjar.engine.acl;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parsing helpers for ACL rules. Text has one char per byte (ISO 8859-1), and case folding applies to ASCII only. */
public final class AclSyntax {
    private AclSyntax() {}

    static String lower(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (isUpper(text.charAt(i))) {
                char[] chars = text.toCharArray();
                for (int j = i; j < chars.length; j++) {
                    chars[j] = isUpper(chars[j]) ? (char) (chars[j] + 'a' - 'A') : chars[j];
                }
                return new String(chars);
            }
        }
        return text;
    }

    private static boolean isUpper(char c) {
        return c >= 'A' && c <= 'Z';
    }

    /** Returns true if the text contains whitespace or NUL, which names and patterns must not. */
    public static boolean hasWhitespace(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) == 0 || isBlank(text.charAt(i))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isBlank(char c) {
        return c == ' ' || (c >= '\t' && c <= '\r');
    }

    /**
     * Merges the arguments of each parenthesised selector into one rule.
     *
     * @throws AclRuleException if a parenthesis is not closed; the message is the argument that opens it
     */
    public static List<String> mergeSelectors(List<String> tokens) {
        List<String> rules = new ArrayList<>(tokens.size());
        StringBuilder open = null;
        String opening = "";
        for (String token : tokens) {
            if (open != null) {
                open.append(' ').append(token);
            } else if (token.startsWith("(") && !token.endsWith(")")) {
                open = new StringBuilder(token);
                opening = token;
                continue;
            } else {
                rules.add(token);
                continue;
            }
            if (token.endsWith(")")) {
                rules.add(open.toString());
                open = null;
            }
        }
        if (open != null) {
            throw AclRuleException.of(opening);
        }
        return rules;
    }

    /** Splits a line like Redis' {@code sdssplitargs}. Returns null if the quoting is invalid. */
    public static @Nullable List<String> split(String line) {
        List<String> tokens = new ArrayList<>();
        int position = 0;
        while (true) {
            while (position < line.length() && isBlank(line.charAt(position))) {
                position++;
            }
            if (position == line.length()) {
                return tokens;
            }
            StringBuilder token = new StringBuilder();
            position = readToken(line, position, token);
            if (position < 0) {
                return null;
            }
            tokens.add(token.toString());
        }
    }

    /** Reads one token and returns its end, or -1 if the quoting is invalid. */
    private static int readToken(String line, int from, StringBuilder token) {
        int position = from;
        while (position < line.length() && !isBlank(line.charAt(position))) {
            char c = line.charAt(position++);
            if (c != '"' && c != '\'') {
                token.append(c);
                continue;
            }
            position = readQuoted(line, position, c, token);
            // A closing quote must end the token.
            if (position < 0 || (position < line.length() && !isBlank(line.charAt(position)))) {
                return -1;
            }
            return position;
        }
        return position;
    }

    private static int readQuoted(String line, int from, char quote, StringBuilder token) {
        int position = from;
        while (position < line.length()) {
            char c = line.charAt(position++);
            if (c == quote) {
                return position;
            }
            if (c != '\\' || position == line.length()) {
                token.append(c);
            } else if (quote == '\'') {
                boolean escaped = line.charAt(position) == '\'';
                token.append(escaped ? '\'' : c);
                position += escaped ? 1 : 0;
            } else if (line.charAt(position) == 'x' && isHex(line, position + 1) && isHex(line, position + 2)) {
                token.append((char) Integer.parseInt(line.substring(position + 1, position + 3), 16));
                position += 3;
            } else {
                token.append(unescape(line.charAt(position++)));
            }
        }
        return -1;
    }

    private static boolean isHex(String line, int position) {
        return position < line.length() && Character.digit(line.charAt(position), 16) >= 0;
    }

    private static char unescape(char escaped) {
        return switch (escaped) {
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'b' -> '\b';
            case 'a' -> 7;
            default -> escaped;
        };
    }
}
