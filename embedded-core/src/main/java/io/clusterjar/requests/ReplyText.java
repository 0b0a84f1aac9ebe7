package io.clusterjar.requests;

import java.nio.charset.StandardCharsets;

/** A formatter for possibly truncated RESP replies: {@code OK}, {@code "book"}, {@code 42}, {@code ["a", nil]}. */
public final class ReplyText {
    private static final int MAX_CHARS = 200;
    private static final String MORE = "...";

    private final byte[] bytes;
    private final StringBuilder out = new StringBuilder();
    private int at;

    private ReplyText(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Formats a reply. An ellipsis marks omitted parts. */
    public static String of(byte[] reply) {
        ReplyText text = new ReplyText(reply);
        if (reply.length == 0) {
            return "no reply";
        }
        text.value();
        return text.out.length() <= MAX_CHARS ? text.out.toString() : text.out.substring(0, MAX_CHARS) + MORE;
    }

    /** Appends the next value. Returns false if the input or the output limit is exhausted. */
    private boolean value() {
        if (at >= bytes.length || out.length() > MAX_CHARS) {
            out.append(out.toString().endsWith(MORE) ? "" : MORE);
            return false;
        }
        char type = (char) bytes[at];
        String line = line();
        switch (type) {
            case '+', '-', ':', ',', '(' -> out.append(line);
            case '_' -> out.append("nil");
            case '#' -> out.append(line.equals("t"));
            case '$', '!', '=' -> string(line);
            case '%', '|' -> collection(line, 2, '{', '}');
            default -> collection(line, 1, '[', ']');
        }
        return true;
    }

    private String line() {
        int from = at + 1;
        int end = from;
        while (end < bytes.length && bytes[end] != '\r') {
            end++;
        }
        at = end + 2;
        return text(from, end);
    }

    private String text(int from, int to) {
        return new String(bytes, from, Math.max(0, Math.min(to, bytes.length) - from), StandardCharsets.UTF_8);
    }

    private void string(String line) {
        int length = count(line);
        if (length < 0) {
            out.append("nil");
            return;
        }
        boolean whole = at + length <= bytes.length;
        out.append('"').append(text(at, at + length)).append(whole ? "\"" : MORE);
        at += length + 2;
    }

    private void collection(String line, int each, char open, char close) {
        int count = count(line);
        if (count < 0) {
            out.append("nil");
            return;
        }
        out.append(open);
        boolean more = true;
        for (int i = 0; i < count && more; i++) {
            out.append(i == 0 ? "" : ", ");
            more = value();
            if (more && each == 2) {
                out.append(": ");
                more = value();
            }
        }
        out.append(close);
    }

    private static int count(String line) {
        try {
            return Integer.parseInt(line);
        } catch (NumberFormatException e) {
            return 0; // the reply was truncated here
        }
    }
}
