package io.clusterjar.engine.scripting;

import io.clusterjar.engine.protocol.RespWriter;
import java.util.ArrayList;
import java.util.List;

/** Buffers the debugger's output lines (Latin-1) until they are sent. */
final class DebugLog {
    private static final int DEFAULT_LENGTH = 256;
    private static final int MIN_LENGTH = 60;

    private final List<String> lines = new ArrayList<>();
    /** Values and replies are truncated at this length; 0 for no limit. */
    private int maxLength = DEFAULT_LENGTH;

    private boolean hintShown;

    void add(String line) {
        lines.add(line);
    }

    /** Adds a value or reply, truncated if necessary. */
    void addValue(StringBuilder line) {
        boolean tooLong = maxLength > 0 && line.length() > maxLength;
        if (tooLong) {
            line.setLength(maxLength);
            line.append(" ...");
        }
        add(line.toString());
        if (tooLong && !hintShown) {
            hintShown = true;
            add("<hint> The above reply was trimmed. Use 'maxlen 0' to disable trimming.");
        }
    }

    void setMaxLength(int length) {
        hintShown = true; // The user already knows about maxlen.
        maxLength = length == 0 ? 0 : Math.max(length, MIN_LENGTH);
    }

    void reportMaxLength() {
        add(
                maxLength == 0
                        ? "<value> replies are unlimited."
                        : "<value> replies are truncated at " + maxLength + " bytes.");
    }

    /** Sends and clears the buffered lines. */
    void sendTo(RespWriter out) {
        out.array(lines.size());
        for (String line : lines) {
            out.status(line.replace('\r', ' ').replace('\n', ' '));
        }
        lines.clear();
    }
}
