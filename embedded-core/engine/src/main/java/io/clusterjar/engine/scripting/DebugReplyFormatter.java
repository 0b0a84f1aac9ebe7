package io.clusterjar.engine.scripting;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.QuotedText;

/** Formats a RESP reply as one Latin-1 line, like Redis' debugger. */
final class DebugReplyFormatter {
    private final StringBuilder text;
    private final byte[] bytes;
    private int at;

    private DebugReplyFormatter(StringBuilder text, byte[] bytes) {
        this.text = text;
        this.bytes = bytes;
    }

    /** Appends the first reply in {@code bytes}. */
    static void append(StringBuilder text, byte[] bytes) {
        new DebugReplyFormatter(text, bytes).add();
    }

    private void add() {
        int start = at;
        byte type = bytes[at++];
        String line = line();
        switch (type) {
            case '+', '-' -> QuotedText.append(text, bytes, start, line.length() + 1);
            case ':', '(' -> text.append(line);
            case ',' -> text.append("(double) ").append(line);
            case '_' -> text.append("(null)");
            case '#' -> text.append(line.equals("t") ? "#true" : "#false");
            case '$', '=' -> bulk(Integer.parseInt(line));
            case '*' -> array(Integer.parseInt(line));
            case '~' -> list("~(", Integer.parseInt(line), 1, ")");
            case '%' -> list("{", Integer.parseInt(line), 2, "}");
            default -> throw new IllegalArgumentException("Unknown reply type " + (char) type);
        }
    }

    private String line() {
        int start = at;
        while (bytes[at] != '\r') {
            at++;
        }
        at += 2;
        return Bytes.text(bytes, start, at - 2 - start);
    }

    private void bulk(int length) {
        if (length < 0) {
            text.append("NULL");
            return;
        }
        QuotedText.append(text, bytes, at, length);
        at += length + 2;
    }

    private void array(int count) {
        if (count < 0) {
            text.append("NULL");
        } else {
            list("[", count, 1, "]");
        }
    }

    private void list(String begin, int count, int valuesPerEntry, String end) {
        text.append(begin);
        for (int i = 0; i < count; i++) {
            text.append(i == 0 ? "" : ",");
            add();
            if (valuesPerEntry == 2) {
                text.append(" => ");
                add();
            }
        }
        text.append(end);
    }
}
