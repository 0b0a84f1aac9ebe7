package io.clusterjar.engine.util;

/**
 * Glob-style patterns as in {@code KEYS}, {@code SCAN MATCH} and {@code PSUBSCRIBE} ({@code stringmatchlen}):
 * {@code *}, {@code ?}, {@code [a-c]}, {@code [^a]} and the {@code \} escape.
 *
 * <p>As in Redis, matching backtracks to the latest star only, so many stars cannot cause exponential run time. Only
 * the empty pattern matches the empty string.
 */
public final class Glob {
    /** Redis' nesting limit. A pattern with more stars, not counting trailing ones, never matches. */
    private static final int MAX_STARS = 1000;

    private static final int NONE = -1;

    private final byte[] pattern;
    private final int patternEnd;
    private final byte[] text;
    private final int textEnd;
    private final boolean ignoreCase;

    private Glob(byte[] pattern, int patternEnd, byte[] text, int textEnd, boolean ignoreCase) {
        this.pattern = pattern;
        this.patternEnd = patternEnd;
        this.text = text;
        this.textEnd = textEnd;
        this.ignoreCase = ignoreCase;
    }

    public static boolean matches(byte[] pattern, byte[] text) {
        return matches(pattern, 0, pattern.length, text, 0, text.length, false);
    }

    /** Matches the entire text. {@code ignoreCase} applies to ASCII letters only. */
    public static boolean matches(byte[] pattern, byte[] text, boolean ignoreCase) {
        return matches(pattern, 0, pattern.length, text, 0, text.length, ignoreCase);
    }

    public static boolean matches(
            byte[] pattern,
            int patternOffset,
            int patternLength,
            byte[] text,
            int textOffset,
            int textLength,
            boolean ignoreCase) {
        if (patternLength == 1 && pattern[patternOffset] == '*') {
            return textLength > 0; // a star does not match the empty string
        }
        return new Glob(pattern, patternOffset + patternLength, text, textOffset + textLength, ignoreCase)
                .match(patternOffset, textOffset);
    }

    /** Matches without recursion. On a mismatch, retries the part after the latest star one byte later in the text. */
    private boolean match(int patternAt, int textAt) {
        if (textAt == textEnd) {
            return patternAt == patternEnd;
        }
        int p = patternAt;
        int t = textAt;
        int afterStar = NONE;
        int retryAt = textAt;
        int stars = 0;
        while (t < textEnd) {
            if (p < patternEnd && pattern[p] == '*') {
                p = skipStars(p);
                if (p == patternEnd) {
                    return true;
                }
                if (++stars > MAX_STARS) {
                    return false;
                }
                afterStar = p;
                retryAt = t;
            }
            int next = p == patternEnd ? NONE : matchOne(p, text[t]);
            if (next != NONE) {
                p = next;
                t++;
            } else if (afterStar == NONE) {
                return false;
            } else {
                p = afterStar;
                t = ++retryAt;
            }
        }
        return skipStars(p) == patternEnd;
    }

    private int skipStars(int patternAt) {
        int p = patternAt;
        while (p < patternEnd && pattern[p] == '*') {
            p++;
        }
        return p;
    }

    /** Matches one pattern element against {@code b}. Returns the index of the next element, or {@link #NONE}. */
    private int matchOne(int patternAt, byte b) {
        int p = patternAt;
        if (pattern[p] == '?') {
            return p + 1;
        }
        if (pattern[p] == '[') {
            int last = matchClass(p + 1, b);
            return last == NONE ? NONE : last + 1;
        }
        if (pattern[p] == '\\' && patternEnd - p >= 2) {
            p++;
        }
        return fold(pattern[p]) == fold(b) ? p + 1 : NONE;
    }

    /** Returns the last index of the character class if it matches {@code b}, or {@link #NONE}. */
    private int matchClass(int classAt, byte b) {
        int p = classAt;
        boolean negated = p < patternEnd && pattern[p] == '^';
        if (negated) {
            p++;
        }
        boolean found = false;
        int value = fold(b);
        while (true) {
            if (patternEnd - p >= 2 && pattern[p] == '\\') {
                p++;
                found |= pattern[p] == b;
            } else if (p >= patternEnd) {
                p = patternEnd - 1;
                break;
            } else if (pattern[p] == ']') {
                break;
            } else if (patternEnd - p >= 3 && pattern[p + 1] == '-') {
                int start = fold(pattern[p]);
                int end = fold(pattern[p + 2]);
                p += 2;
                found |= value >= Math.min(start, end) && value <= Math.max(start, end);
            } else {
                found |= fold(pattern[p]) == value;
            }
            p++;
        }
        return found != negated ? p : NONE;
    }

    private int fold(byte b) {
        return ignoreCase ? Bytes.lower(b) : b & 0xff;
    }
}
