package io.clusterjar.engine.intercept;

import java.nio.charset.StandardCharsets;

/** A formatter for possibly truncated RESP replies: {@code OK}, {@code "book"}, {@code 42}, {@code ["a", nil]}. */
public final class ReplyFormatter {
    private static final int MAX_CHARS = 200;
    private static final String ELLIPSIS = "...";

    private final byte[] bytes;
    private final StringBuilder out = new StringBuilder();
    private int position;

    private ReplyFormatter(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Formats a reply. An ellipsis marks omitted parts. */
    public static String format(byte[] reply) {
        ReplyFormatter formatter = new ReplyFormatter(reply);
        if (reply.length == 0) {
            return "no reply";
        }
        formatter.appendValue();
        return formatter.out.length() <= MAX_CHARS
                ? formatter.out.toString()
                : formatter.out.substring(0, MAX_CHARS) + ELLIPSIS;
    }

    /** Appends the next value. Returns false if the input or the output limit is exhausted. */
    private boolean appendValue() {
        if (position >= bytes.length || out.length() > MAX_CHARS) {
            out.append(out.toString().endsWith(ELLIPSIS) ? "" : ELLIPSIS);
            return false;
        }
        char type = (char) bytes[position];
        String line = readLine();
        switch (type) {
            case '+', '-', ':', ',', '(' -> out.append(line);
            case '_' -> out.append("nil");
            case '#' -> out.append(line.equals("t"));
            case '$', '!', '=' -> appendString(line);
            case '%', '|' -> appendCollection(line, 2, '{', '}');
            default -> appendCollection(line, 1, '[', ']');
        }
        return true;
    }

    private String readLine() {
        int from = position + 1;
        int end = from;
        while (end < bytes.length && bytes[end] != '\r') {
            end++;
        }
        position = end + 2;
        return text(from, end);
    }

    private String text(int from, int to) {
        return new String(bytes, from, Math.max(0, Math.min(to, bytes.length) - from), StandardCharsets.UTF_8);
    }

    private void appendString(String line) {
        int length = parseCount(line);
        if (length < 0) {
            out.append("nil");
            return;
        }
        boolean complete = position + length <= bytes.length;
        out.append('"').append(text(position, position + length)).append(complete ? "\"" : ELLIPSIS);
        position += length + 2;
    }

    private void appendCollection(String line, int valuesPerEntry, char open, char close) {
        int count = parseCount(line);
        if (count < 0) {
            out.append("nil");
            return;
        }
        out.append(open);
        boolean more = true;
        for (int i = 0; i < count && more; i++) {
            out.append(i == 0 ? "" : ", ");
            more = appendValue();
            if (more && valuesPerEntry == 2) {
                out.append(": ");
                more = appendValue();
            }
        }
        out.append(close);
    }

    private static int parseCount(String line) {
        try {
            return Integer.parseInt(line);
        } catch (NumberFormatException _) {
            return 0; // the reply was truncated here
        }
    }
}
