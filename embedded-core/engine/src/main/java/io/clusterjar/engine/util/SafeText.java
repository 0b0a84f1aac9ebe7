package io.clusterjar.engine.util;

import java.util.Locale;

/** Makes a message that may quote another server safe for a log or a terminal. */
public final class SafeText {
    /** The maximum length of a result. */
    public static final int MAX_CHARS = 1000;

    private static final int HEAD_CHARS = 700;
    /** The end of a message usually has the remedy. */
    private static final int TAIL_CHARS = 250;

    private SafeText() {}

    /**
     * Escapes control characters, line breaks and bidirectional overrides, and leaves out the middle of a long text.
     * Returns its argument if that needs no change, as for its own results.
     */
    public static String line(String text) {
        String escaped = escape(text);
        if (escaped.length() <= MAX_CHARS) {
            return escaped;
        }
        int headEnd = startOfCharacter(escaped, HEAD_CHARS);
        int tailStart = startOfCharacter(escaped, escaped.length() - TAIL_CHARS);
        return escaped.substring(0, headEnd) + " [" + (tailStart - headEnd) + " characters omitted] "
                + escaped.substring(tailStart);
    }

    private static int startOfCharacter(String text, int index) {
        return Character.isLowSurrogate(text.charAt(index)) ? index - 1 : index;
    }

    private static String escape(String text) {
        int index = 0;
        while (index < text.length() && !isUnsafe(text.charAt(index))) {
            index++;
        }
        if (index == text.length()) {
            return text;
        }
        StringBuilder escaped = new StringBuilder().append(text, 0, index);
        for (; index < text.length(); index++) {
            char c = text.charAt(index);
            if (!isUnsafe(c)) {
                escaped.append(c);
            } else if (c == '\n') {
                escaped.append("\\n");
            } else {
                escaped.append(String.format(Locale.ROOT, c <= 0xff ? "\\x%02x" : "\\u%04x", (int) c));
            }
        }
        return escaped.toString();
    }

    private static boolean isUnsafe(char c) {
        return Character.isISOControl(c) || (c >= 0x2028 && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
    }
}
