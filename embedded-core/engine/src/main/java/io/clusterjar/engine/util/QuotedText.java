package io.clusterjar.engine.util;

/** Quotes bytes and escapes non-printable ones, like {@code sdscatrepr}. */
public final class QuotedText {
    private QuotedText() {}

    public static String of(byte[] bytes) {
        StringBuilder quoted = new StringBuilder();
        append(quoted, bytes, 0, bytes.length);
        return quoted.toString();
    }

    /**
     * Quotes a byte string only if it would otherwise not be read back as one argument of a configuration line, such as
     * a password with a space. A real sentinel never quotes, and then fails to restart.
     */
    public static String ifNeeded(String word) {
        boolean plain = !word.isEmpty();
        for (int i = 0; i < word.length(); i++) {
            char c = word.charAt(i);
            plain &= c > ' ' && c != '"' && c != '\'';
        }
        return plain ? word : of(Bytes.latin1(word));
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
