package io.clusterjar.json.path;

import io.clusterjar.engine.command.CommandError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Parses a regular expression: classes, groups, alternatives, repetitions, anchors and the flags {@code imsxuU}. As in
 * Redis, lookaround and backreferences are invalid.
 */
final class RegexParser {
    static final int MAX_NESTING = 32;

    /** The ranges of each POSIX class, as pairs of first and last character. */
    private static final Map<String, String> POSIX = Map.ofEntries(
            Map.entry("alnum", "09AZaz"),
            Map.entry("alpha", "AZaz"),
            Map.entry("ascii", "\0\177"),
            Map.entry("blank", "\t\t  "),
            Map.entry("cntrl", "\0\37\177\177"),
            Map.entry("digit", "09"),
            Map.entry("graph", "!~"),
            Map.entry("lower", "az"),
            Map.entry("print", " ~"),
            Map.entry("punct", "!/:@[`{~"),
            Map.entry("space", "\t\r  "),
            Map.entry("upper", "AZ"),
            Map.entry("word", "09AZ__az"),
            Map.entry("xdigit", "09AFaf"));

    private static final class InvalidPatternException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        InvalidPatternException() {
            super(null, null, false, false);
        }
    }

    private final String text;
    private int at;
    private int nesting;

    /** The letters of the flags that are on. */
    private String flags = "";

    private RegexParser(String text) {
        this.text = text;
    }

    /** Returns the syntax tree, which for an invalid pattern matches nothing. */
    static Regex.Node parse(String text) {
        if (text.length() > JsonPath.MAX_LENGTH_BYTES) {
            throw new CommandError(
                    "ERR regular expression exceeds the limit of " + JsonPath.MAX_LENGTH_BYTES + " characters");
        }
        try {
            RegexParser parser = new RegexParser(text);
            Regex.Node tree = parser.choice();
            require(parser.at == text.length());
            return tree;
        } catch (InvalidPatternException invalid) {
            return new Regex.Characters(_ -> false, 1);
        }
    }

    private Regex.Node choice() {
        List<Regex.Node> options = new ArrayList<>();
        do {
            List<Regex.Node> parts = new ArrayList<>();
            while (skipIgnored() && !text.startsWith("|", at) && !text.startsWith(")", at)) {
                parts.add(repetitions(atom()));
            }
            options.add(parts.size() == 1 ? parts.get(0) : new Regex.Sequence(parts));
        } while (accept("|"));
        return options.size() == 1 ? options.get(0) : new Regex.Choice(options);
    }

    /** Skips whitespace and comments if the flag {@code x} is on. Returns false at the end of the pattern. */
    private boolean skipIgnored() {
        boolean comment = false;
        while (at < text.length() && has('x')) {
            char c = text.charAt(at);
            comment = c == '#' || (comment && c != '\n');
            if (!comment && !Character.isWhitespace(c)) {
                break;
            }
            at++;
        }
        return at < text.length();
    }

    private Regex.Node repetitions(Regex.Node atom) {
        Regex.Node node = atom;
        for (int count = 1; skipIgnored() && "*+?{".indexOf(text.charAt(at)) >= 0; count++) {
            checkNesting(count);
            int c = next();
            int min = c == '{' ? count() : c == '+' ? 1 : 0;
            int max = c == '?' ? 1 : -1;
            if (c == '{') {
                max = !accept(",") ? min : text.startsWith("}", at) ? -1 : count();
                require(accept("}") && (max < 0 || max >= min));
            }
            accept("?"); // Laziness does not change whether there is a match.
            node = new Regex.Repeat(node, min, max);
        }
        return node;
    }

    private int count() {
        int start = at;
        int value = 0;
        while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
            value = Math.min(Regex.MAX_STATES, value * 10 + next() - '0');
        }
        require(at > start);
        return value;
    }

    private Regex.Node atom() {
        int start = at;
        int c = next();
        boolean dotMatchesNewline = has('s');
        return switch (c) {
            case '(' -> group();
            case '[' -> new Regex.Characters(characterClass(), 1 + (at - start) / 8);
            case '.' -> new Regex.Characters(x -> dotMatchesNewline || x != '\n', 1);
            case '^' -> has('m') ? Regex.Anchor.LINE_START : Regex.Anchor.TEXT_START;
            case '$' -> has('m') ? Regex.Anchor.LINE_END : Regex.Anchor.TEXT_END;
            case '\\' -> escape();
            case '*', '+', '?', '{' -> throw new InvalidPatternException();
            default -> new Regex.Characters(range(c, c), 1);
        };
    }

    private Regex.Node group() {
        String outerFlags = flags;
        if (accept("?P<") || accept("?<")) {
            do {
                require(Regex.isWord(next()));
            } while (!accept(">"));
        } else if (accept("?")) {
            readFlags();
            if (next() == ')') {
                return new Regex.Sequence(List.of()); // The flags apply to the rest of the enclosing group.
            }
        }
        checkNesting(++nesting);
        Regex.Node inner = choice();
        require(accept(")"));
        nesting--;
        flags = outerFlags;
        return inner;
    }

    private void readFlags() {
        boolean on = true;
        while (!text.startsWith(":", at) && !text.startsWith(")", at)) {
            String flag = Character.toString(next());
            if (flag.equals("-")) {
                on = false;
            } else {
                require("imsxuU".contains(flag));
                flags = flags.replace(flag, "") + (on ? flag : "");
            }
        }
    }

    private Regex.Node escape() {
        int anchor = at < text.length() ? "AzbB".indexOf(text.charAt(at)) : -1;
        if (anchor >= 0) {
            at++;
            return List.of(
                            Regex.Anchor.TEXT_START,
                            Regex.Anchor.TEXT_END,
                            Regex.Anchor.WORD_BOUNDARY,
                            Regex.Anchor.NO_WORD_BOUNDARY)
                    .get(anchor);
        }
        IntPredicate members = shorthand();
        if (members == null) {
            int c = escapedCharacter();
            members = range(c, c);
        }
        return new Regex.Characters(members, 1);
    }

    /** Consumes the letter of a class such as {@code \d}, or returns null. */
    private @Nullable IntPredicate shorthand() {
        char letter = at < text.length() ? text.charAt(at) : 0;
        IntPredicate members = switch (letter) {
            case 'd', 'D' -> Character::isDigit;
            case 'w', 'W' -> Regex::isWord;
            case 's', 'S' -> c -> Character.isSpaceChar(c) || (c >= '\t' && c <= '\r') || c == 0x85;
            case 'p', 'P' -> throw unsupported("Unicode class \\" + letter);
            default -> null;
        };
        if (members == null) {
            return null;
        }
        at++;
        return letter < 'a' ? members.negate() : members;
    }

    private int escapedCharacter() {
        int c = next();
        int control = "afnrtv".indexOf(c);
        if (control >= 0) {
            return "\7\f\n\r\t\13".charAt(control);
        }
        if (c != 'x' && c != 'u' && c != 'U') {
            require(c < 0x80 && !Character.isLetterOrDigit(c));
            return c;
        }
        boolean braces = accept("{");
        int digits = c == 'x' ? 2 : c == 'u' ? 4 : 8;
        int value = 0;
        do {
            value = value << 4 | Character.digit(next(), 16);
            require(Character.isValidCodePoint(value));
        } while (braces ? !accept("}") : --digits > 0);
        return value;
    }

    private IntPredicate characterClass() {
        checkNesting(++nesting);
        boolean negated = accept("^");
        List<IntPredicate> items = new ArrayList<>();
        do {
            if (text.startsWith("&&", at) || text.startsWith("~~", at) || text.startsWith("--", at)) {
                throw unsupported("class operator " + text.substring(at, at + 2));
            }
            items.add(classItem());
        } while (!accept("]"));
        nesting--;
        return negated ? anyOf(items).negate() : anyOf(items);
    }

    private IntPredicate classItem() {
        if (accept("[")) {
            IntPredicate posix = posixClass();
            return posix == null ? characterClass() : posix;
        }
        boolean escaped = accept("\\");
        IntPredicate shorthand = escaped ? shorthand() : null;
        if (shorthand != null) {
            return shorthand;
        }
        int first = escaped ? escapedCharacter() : next();
        int last = first;
        if (!text.startsWith("-]", at) && !text.startsWith("--", at) && accept("-")) {
            last = accept("\\") ? escapedCharacter() : next();
            require(first <= last);
        }
        return range(first, last);
    }

    private @Nullable IntPredicate posixClass() {
        int start = at;
        if (accept(":")) {
            boolean negated = accept("^");
            int nameStart = at;
            while (at < text.length() && Character.isLetter(text.charAt(at))) {
                at++;
            }
            String pairs = POSIX.get(text.substring(nameStart, at));
            if (pairs != null && accept(":]")) {
                List<IntPredicate> ranges = new ArrayList<>();
                for (int i = 0; i < pairs.length(); i += 2) {
                    ranges.add(range(pairs.charAt(i), pairs.charAt(i + 1)));
                }
                return negated ? anyOf(ranges).negate() : anyOf(ranges);
            }
        }
        at = start;
        return null;
    }

    private static IntPredicate anyOf(List<IntPredicate> items) {
        return c -> {
            for (IntPredicate item : items) {
                if (item.test(c)) {
                    return true;
                }
            }
            return false;
        };
    }

    private IntPredicate range(int first, int last) {
        IntPredicate exact = c -> c >= first && c <= last;
        return has('i')
                ? c -> exact.test(c) || exact.test(Character.toLowerCase(c)) || exact.test(Character.toUpperCase(c))
                : exact;
    }

    private boolean has(char flag) {
        return flags.indexOf(flag) >= 0;
    }

    private int next() {
        require(at < text.length());
        int c = text.codePointAt(at);
        at += Character.charCount(c);
        return c;
    }

    private boolean accept(String token) {
        if (!text.startsWith(token, at)) {
            return false;
        }
        at += token.length();
        return true;
    }

    private static void require(boolean valid) {
        if (!valid) {
            throw new InvalidPatternException();
        }
    }

    private static void checkNesting(int levels) {
        if (levels > MAX_NESTING) {
            throw new CommandError("ERR regular expression exceeds the limit of " + MAX_NESTING + " nested levels");
        }
    }

    private static CommandError unsupported(String feature) {
        return new CommandError("ERR the " + feature + " is not supported in a regular expression");
    }
}
