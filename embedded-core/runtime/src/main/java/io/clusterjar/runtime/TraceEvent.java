package io.clusterjar.runtime;

import java.util.HexFormat;

/** An event of {@link RunTrace}. Immutable. */
public final class TraceEvent {
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private final long atNs;
    private final String instance;
    private final String thread;
    private final String event;
    private final long value;
    private final byte[] preview;
    private final long hash;

    TraceEvent(long atNs, String instance, String thread, String event, long value, byte[] preview, long hash) {
        this.atNs = atNs;
        this.instance = instance;
        this.thread = thread;
        this.event = event;
        this.value = value;
        this.preview = preview;
        this.hash = hash;
    }

    /** Returns the trace hash after this event, which covers everything that the nodes and the network did before. */
    public long hash() {
        return hash;
    }

    /** Formats the event on one line, with its time since {@code startNs} of base time. */
    public String describe(long startNs) {
        long sinceNs = Math.max(0, atNs - startNs);
        String fraction = Long.toString(NANOS_PER_SECOND + sinceNs % NANOS_PER_SECOND);
        StringBuilder out = new StringBuilder();
        out.append(sinceNs / NANOS_PER_SECOND).append('.').append(fraction, 1, fraction.length());
        out.append("s ").append(instance).append(" [").append(thread).append("] ");
        out.append(event).append(' ').append(value);
        if (preview.length > 0) {
            out.append(" bytes \"");
            for (byte next : preview) {
                appendEscaped(out, next);
            }
            out.append(preview.length < value ? "\"..." : "\"");
        }
        return out.toString();
    }

    private static void appendEscaped(StringBuilder out, byte next) {
        if (next == '\r' || next == '\n') {
            out.append(next == '\r' ? "\\r" : "\\n");
        } else if (next >= ' ' && next <= '~') {
            out.append(next == '"' || next == '\\' ? "\\" : "").append((char) next);
        } else {
            out.append("\\x").append(HexFormat.of().toHexDigits(next));
        }
    }
}
