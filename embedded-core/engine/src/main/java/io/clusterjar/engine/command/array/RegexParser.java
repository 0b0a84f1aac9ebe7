package io.clusterjar.engine.command.array;

import io.clusterjar.engine.command.CommandError;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Parses a POSIX extended regular expression over bytes, with the escapes for digits, words, spaces, word boundaries,
 * hexadecimal bytes and quoting, and with {@code (?i)} and {@code (?:..)}.
 */
final class RegexParser {
    private static final int BYTE_VALUES = 256;
    private static final int MAX_REPEAT = 255;
    private static final int MAX_DEPTH = 200;
    private static final int MAX_HEX_DIGITS = 7;

    private final String pattern;
    private boolean ignoreCase;
    private boolean quoting;
    private int at;
    private int depth;

    private RegexParser(String pattern, boolean ignoreCase) {
        this.pattern = pattern;
        this.ignoreCase = ignoreCase;
    }

    /** Parses a Latin-1 pattern. Throws {@link CommandError} if it is invalid. */
    static Regex.Node parse(String pattern, boolean ignoreCase) {
        if (pattern.isEmpty()) {
            throw new CommandError("ERR regular expression is empty");
        }
        return new RegexParser(pattern, ignoreCase).choice();
    }

    static CommandError invalid(String reason) {
        return new CommandError("ERR invalid regular expression: " + reason);
    }

    private boolean sees(String text) {
        return pattern.startsWith(text, at);
    }

    private boolean take(String text) {
        boolean found = sees(text);
        at += found ? text.length() : 0;
        return found;
    }

    private char next(String errorAtEnd) {
        if (at == pattern.length()) {
            throw invalid(errorAtEnd);
        }
        return pattern.charAt(at++);
    }

    private Regex.Node choice() {
        List<Regex.Node> branches = new ArrayList<>();
        do {
            List<Regex.Node> parts = new ArrayList<>();
            while (at < pattern.length() && (quoting || !(sees("|") || (depth > 0 && sees(")"))))) {
                parts.add(repeated(atom()));
            }
            branches.add(new Regex.Sequence(parts));
        } while (take("|"));
        return branches.size() == 1 ? branches.get(0) : new Regex.Choice(branches);
    }

    private Regex.Node repeated(Regex.Node atom) {
        quoting = quoting && !take("\\E");
        Regex.Node node = atom;
        while (!quoting && seesRepetition()) {
            char kind = pattern.charAt(at++);
            node = kind == '{' ? bounded(node) : new Regex.Repeat(node, kind == '+' ? 1 : 0, kind == '?' ? 1 : -1);
            // A lazy repetition finds a match in the same texts as a greedy one.
            if (!take("?") && (sees("*") || sees("+"))) {
                throw invalid("Invalid use of repetition operators");
            }
        }
        return node;
    }

    private boolean seesRepetition() {
        return sees("*") || sees("+") || sees("?") || sees("{");
    }

    private Regex.Node bounded(Regex.Node body) {
        int min = number();
        boolean range = take(",");
        int max = range ? number() : min;
        if (max >= 0 && min > max) {
            throw invalid("Invalid contents of {}");
        } else if (Math.max(min, max) > MAX_REPEAT) {
            throw invalid("Maximum repetition in {} larger than " + MAX_REPEAT);
        } else if (next("Missing '}'") != '}' || (min < 0 && !range)) {
            throw invalid("Invalid contents of {}");
        }
        return new Regex.Repeat(body, Math.max(0, min), max);
    }

    /** Returns -1 if there is no digit. */
    private int number() {
        int number = -1;
        while (at < pattern.length() && isDigit(pattern.charAt(at))) {
            number = Math.min(Short.MAX_VALUE, Math.max(0, number) * 10 + pattern.charAt(at++) - '0');
        }
        return number;
    }

    private Regex.Node atom() {
        if (!quoting && seesRepetition()) {
            return new Regex.Sequence(List.of());
        }
        char first = pattern.charAt(at++);
        if (quoting) {
            return literal(first);
        }
        return switch (first) {
            case '(' -> group();
            case '[' -> bracket();
            case '\\' -> escape();
            case '.' -> oneOf(_ -> true, false);
            case '^', '$' -> new Regex.Anchor(first);
            default -> literal(first);
        };
    }

    private Regex.Node group() {
        boolean outer = ignoreCase;
        if (take("?")) {
            boolean enable = true;
            while (!take(":")) {
                switch (next("Invalid regexp")) {
                    case ')' -> {
                        return new Regex.Sequence(List.of()); // The flags apply to the rest of the enclosing group.
                    }
                    case 'i' -> ignoreCase = enable;
                    case '-' -> enable = false;
                    default -> throw invalid("Invalid regexp");
                }
            }
        }
        if (++depth > MAX_DEPTH) {
            throw invalid("Out of memory");
        }
        Regex.Node body = choice();
        next("Missing ')'");
        depth--;
        ignoreCase = outer;
        return body;
    }

    private Regex.Node escape() {
        char kind = next("Trailing backslash");
        if (kind >= '1' && kind <= '9') {
            throw new CommandError("ERR regular expression backreferences are not supported");
        }
        return switch (kind) {
            case 'd', 'D' -> oneOf(RegexParser::isDigit, kind == 'D');
            case 'w', 'W' -> oneOf(RegexParser::isWord, kind == 'W');
            case 's', 'S' -> oneOf(named("space"), kind == 'S');
            case 'b', 'B', '<', '>' -> new Regex.Anchor(kind);
            case 't', 'n', 'r', 'f', 'a', 'e' -> literal("\t\n\r\f\007\033".charAt("tnrfae".indexOf(kind)));
            case 'x' -> literal(hexadecimal());
            case 'Q' -> {
                quoting = true;
                yield new Regex.Sequence(List.of());
            }
            default -> literal(kind);
        };
    }

    private int hexadecimal() {
        boolean braced = take("{");
        int end = Math.min(pattern.length(), at + (braced ? MAX_HEX_DIGITS : 2));
        int value = 0;
        while (at < end && Character.digit(pattern.charAt(at), 16) >= 0) {
            value = value * 16 + Character.digit(pattern.charAt(at++), 16);
        }
        if (braced && !take("}")) {
            throw invalid("Missing '}'");
        }
        return value;
    }

    private Regex.Node bracket() {
        boolean negated = take("^");
        BitSet members = new BitSet(BYTE_VALUES);
        do {
            if (sees("[.") || sees("[=")) {
                throw invalid("Unknown collating element");
            } else if (take("[:")) {
                int end = pattern.indexOf(":]", at);
                members.or(bytes(named(end < 0 ? "" : pattern.substring(at, end))));
                at = end + 2;
            } else {
                char low = next("Missing ']'");
                char high = !sees("-]") && take("-") ? next("Missing ']'") : low;
                if (high < low) {
                    throw invalid("Invalid character range");
                }
                members.set(low, high + 1);
            }
        } while (!take("]"));
        return oneOf(members::get, negated);
    }

    private static IntPredicate named(String name) {
        return switch (name) {
            case "alpha" -> RegexParser::isLetter;
            case "digit" -> RegexParser::isDigit;
            case "alnum" -> c -> isLetter(c) || isDigit(c);
            case "upper" -> c -> c >= 'A' && c <= 'Z';
            case "lower" -> c -> c >= 'a' && c <= 'z';
            case "space" -> c -> c == ' ' || (c >= '\t' && c <= '\r');
            case "blank" -> c -> c == ' ' || c == '\t';
            case "cntrl" -> c -> c < ' ' || c == '~' + 1;
            case "print" -> c -> c >= ' ' && c <= '~';
            case "graph" -> c -> c > ' ' && c <= '~';
            case "punct" -> c -> c > ' ' && c <= '~' && !isLetter(c) && !isDigit(c);
            case "xdigit" -> c -> Character.digit(c, 16) >= 0;
            default -> throw invalid("Unknown character class name");
        };
    }

    private Regex.Node literal(int value) {
        return oneOf(c -> c == value, false);
    }

    private Regex.Node oneOf(IntPredicate members, boolean negated) {
        BitSet bytes = bytes(c -> members.test(c) || (ignoreCase && isLetter(c) && members.test(c ^ ('a' - 'A'))));
        if (negated) {
            bytes.flip(0, BYTE_VALUES);
        }
        return new Regex.OneOf(bytes);
    }

    private static BitSet bytes(IntPredicate members) {
        BitSet bytes = new BitSet(BYTE_VALUES);
        for (int c = 0; c < BYTE_VALUES; c++) {
            bytes.set(c, members.test(c));
        }
        return bytes;
    }

    static boolean isWord(int c) {
        return isLetter(c) || isDigit(c) || c == '_';
    }

    private static boolean isLetter(int c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    }

    private static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }
}
