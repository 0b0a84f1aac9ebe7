package io.clusterjar.internal.report;

import java.util.HexFormat;

/** Formats the parts of a report line. */
public final class ReportText {
    private static final int MAX_LINE_CHARS = 320;

    private ReportText() {}

    /** Escapes the text, and truncates it to {@value #MAX_LINE_CHARS} characters. */
    public static String line(String text) {
        return truncate(escape(text), MAX_LINE_CHARS);
    }

    /** Escapes line breaks, terminal control codes and invisible formatting characters. */
    public static String escape(String text) {
        StringBuilder out = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            int type = Character.getType(c);
            if (c == '\n' || c == '\r' || c == '\t') {
                out.append(c == '\n' ? "\\n" : c == '\r' ? "\\r" : "\\t");
            } else if (type == Character.CONTROL) {
                out.append("\\x").append(HexFormat.of().toHexDigits((byte) c));
            } else if (type == Character.FORMAT
                    || type == Character.LINE_SEPARATOR
                    || type == Character.PARAGRAPH_SEPARATOR) {
                out.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                out.append(c);
            }
        }
        return out.toString();
    }

    /** Truncates the text between code points, and appends an ellipsis if it was too long. */
    public static String truncate(String text, int maxChars) {
        if (text.length() <= maxChars) {
            return text;
        }
        return text.substring(0, Character.isLowSurrogate(text.charAt(maxChars)) ? maxChars - 1 : maxChars) + "...";
    }

    /** Returns the count with its regular noun, such as {@code 2 faults}. */
    public static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
