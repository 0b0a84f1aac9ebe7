package io.clusterjar.engine.acl;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parsing helpers for ACL rules. Text has one char per byte (ISO 8859-1), and case folding applies to ASCII only. */
public final class Rules {
    private Rules() {}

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
    public static boolean hasBlanks(String text) {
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
     * @throws BadRule if a parenthesis is not closed; the message is the argument that opens it
     */
    public static List<String> join(List<String> words) {
        List<String> rules = new ArrayList<>(words.size());
        StringBuilder open = null;
        String opening = "";
        for (String word : words) {
            if (open != null) {
                open.append(' ').append(word);
            } else if (word.startsWith("(") && !word.endsWith(")")) {
                open = new StringBuilder(word);
                opening = word;
                continue;
            } else {
                rules.add(word);
                continue;
            }
            if (word.endsWith(")")) {
                rules.add(open.toString());
                open = null;
            }
        }
        if (open != null) {
            throw BadRule.of(opening);
        }
        return rules;
    }

    /** Splits a line like Redis' {@code sdssplitargs}. Returns null if the quoting is invalid. */
    public static @Nullable List<String> split(String line) {
        List<String> words = new ArrayList<>();
        int at = 0;
        while (true) {
            while (at < line.length() && isBlank(line.charAt(at))) {
                at++;
            }
            if (at == line.length()) {
                return words;
            }
            StringBuilder word = new StringBuilder();
            at = readWord(line, at, word);
            if (at < 0) {
                return null;
            }
            words.add(word.toString());
        }
    }

    /** Reads one token and returns its end, or -1 if the quoting is invalid. */
    private static int readWord(String line, int from, StringBuilder word) {
        int at = from;
        while (at < line.length() && !isBlank(line.charAt(at))) {
            char c = line.charAt(at++);
            if (c != '"' && c != '\'') {
                word.append(c);
                continue;
            }
            at = readQuoted(line, at, c, word);
            // A closing quote must end the token.
            if (at < 0 || (at < line.length() && !isBlank(line.charAt(at)))) {
                return -1;
            }
            return at;
        }
        return at;
    }

    private static int readQuoted(String line, int from, char quote, StringBuilder word) {
        int at = from;
        while (at < line.length()) {
            char c = line.charAt(at++);
            if (c == quote) {
                return at;
            }
            if (c != '\\' || at == line.length()) {
                word.append(c);
            } else if (quote == '\'') {
                boolean escaped = line.charAt(at) == '\'';
                word.append(escaped ? '\'' : c);
                at += escaped ? 1 : 0;
            } else if (line.charAt(at) == 'x' && isHex(line, at + 1) && isHex(line, at + 2)) {
                word.append((char) Integer.parseInt(line.substring(at + 1, at + 3), 16));
                at += 3;
            } else {
                word.append(meant(line.charAt(at++)));
            }
        }
        return -1;
    }

    private static boolean isHex(String line, int at) {
        return at < line.length() && Character.digit(line.charAt(at), 16) >= 0;
    }

    private static char meant(char escaped) {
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
