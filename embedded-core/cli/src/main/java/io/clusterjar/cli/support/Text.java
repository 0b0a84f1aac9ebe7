package io.clusterjar.cli.support;

import static java.util.Objects.requireNonNull;

import java.util.Locale;
import java.util.stream.Collectors;

/** Formats text for a terminal. Keys and names are escaped, so that they cannot move the cursor or forge a line. */
public final class Text {
    private Text() {}

    /** Escapes control characters, line breaks and bidirectional overrides. The result is a single line. */
    public static String line(String text) {
        StringBuilder escaped = new StringBuilder();
        for (int i = 0; i < requireNonNull(text, "text").length(); i++) {
            char c = text.charAt(i);
            if (!isUnsafe(c)) {
                escaped.append(c);
            } else {
                escaped.append(
                        switch (c) {
                            case '\n' -> "\\n";
                            case '\r' -> "\\r";
                            case '\t' -> "\\t";
                            default -> String.format(Locale.ROOT, c <= 0xff ? "\\x%02x" : "\\u%04x", (int) c);
                        });
            }
        }
        return escaped.toString();
    }

    /** Escapes like {@link #line}, but keeps the breaks between lines. */
    public static String lines(String text) {
        return requireNonNull(text, "text").lines().map(Text::line).collect(Collectors.joining(System.lineSeparator()));
    }

    /** Escapes the characters that JSON allows in strings but a terminal interprets. The value stays the same. */
    public static String json(String compactJson) {
        StringBuilder escaped = new StringBuilder();
        for (int i = 0; i < requireNonNull(compactJson, "compactJson").length(); i++) {
            char c = compactJson.charAt(i);
            // ASCII output also survives any console encoding.
            if (c >= 0x7f) {
                escaped.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
            } else {
                escaped.append(c);
            }
        }
        return escaped.toString();
    }

    /** Hides the parts of a URL that can contain a token, even if the URL is malformed. */
    public static String withoutSecrets(String url) {
        return requireNonNull(url, "url")
                .replaceFirst("(?is)([#?]|token=).+", "$1...")
                .replaceFirst("//[^/]*@", "//...@");
    }

    /** Formats milliseconds as seconds, such as {@code 15.250s}. */
    public static String seconds(double millis) {
        return String.format(Locale.ROOT, "%.3fs", millis / 1000);
    }

    /** Returns a count with its noun, such as {@code 1 key} or {@code 2 keys}. */
    public static String count(long count, String noun) {
        return count + " " + requireNonNull(noun, "noun") + (count == 1 ? "" : "s");
    }

    private static boolean isUnsafe(char c) {
        return Character.isISOControl(c) || (c >= 0x2028 && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
    }
}
