package io.clusterjar.engine.util;

/** Quotes bytes and escapes non-printable ones, like {@code sdscatrepr}. */
public final class QuotedText {
    private QuotedText() {}

    public static String of(byte[] bytes) {
        StringBuilder quoted = new StringBuilder();
        append(quoted, bytes, 0, bytes.length);
        return quoted.toString();
    }

    public static void append(StringBuilder text, byte[] buffer, int offset, int length) {
        text.append('"');
        for (int at = offset; at < offset + length; at++) {
            int b = buffer[at] & 0xff;
            switch (b) {
                case '\\', '"' -> text.append('\\').append((char) b);
                case '\n' -> text.append("\\n");
                case '\r' -> text.append("\\r");
                case '\t' -> text.append("\\t");
                case 7 -> text.append("\\a");
                case '\b' -> text.append("\\b");
                default -> {
                    if (b >= 32 && b < 127) {
                        text.append((char) b);
                    } else {
                        text.append("\\x")
                                .append(Character.forDigit(b >> 4, 16))
                                .append(Character.forDigit(b & 15, 16));
                    }
                }
            }
        }
        text.append('"');
    }
}
