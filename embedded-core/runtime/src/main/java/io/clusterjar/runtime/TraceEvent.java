package io.clusterjar.runtime;

import java.util.Arrays;
import java.util.HexFormat;

/** An event of {@link RunTrace}. Immutable. */
public final class TraceEvent {
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final int MAX_SHOWN_BYTES = 160;
    private static final int CONTEXT_BYTES = 40;

    private final long atNs;
    private final String instance;
    private final String thread;
    private final String event;
    private final long value;
    private final byte[] data;
    private final long hash;

    TraceEvent(long atNs, String instance, String thread, String event, long value, byte[] data, long hash) {
        this.atNs = atNs;
        this.instance = instance;
        this.thread = thread;
        this.event = event;
        this.value = value;
        this.data = data;
        this.hash = hash;
    }

    /** Returns the trace hash after this event, which covers everything that the nodes and the network did before. */
    public long hash() {
        return hash;
    }

    /** Returns the number of bytes that {@link #truncated} removes. */
    public int hiddenBytes() {
        return Math.max(0, data.length - MAX_SHOWN_BYTES);
    }

    /** Returns this event with only the data that {@link #describe(long)} shows. */
    public TraceEvent truncated() {
        return new TraceEvent(
                atNs, instance, thread, event, value, Arrays.copyOf(data, data.length - hiddenBytes()), hash);
    }

    /** Formats the event so that it shows the first byte that differs from the other event, if both have kept it. */
    public String describeAgainst(TraceEvent other, long startNs) {
        int offset = Arrays.mismatch(data, other.data);
        boolean skips = offset > MAX_SHOWN_BYTES - CONTEXT_BYTES && !isCutAt(offset) && !other.isCutAt(offset);
        return describe(startNs, skips ? offset - CONTEXT_BYTES : 0);
    }

    private boolean isCutAt(int offset) {
        return offset == data.length && offset < value;
    }

    /** Formats the event on one line, with its time since {@code startNs} of base time. */
    public String describe(long startNs) {
        return describe(startNs, 0);
    }

    private String describe(long startNs, int from) {
        long sinceNs = Math.max(0, atNs - startNs);
        String fraction = Long.toString(NANOS_PER_SECOND + sinceNs % NANOS_PER_SECOND);
        StringBuilder out = new StringBuilder();
        out.append(sinceNs / NANOS_PER_SECOND).append('.').append(fraction, 1, fraction.length());
        out.append("s ").append(instance).append(" [").append(thread).append("] ");
        out.append(event).append(' ').append(value);
        if (data.length > 0) {
            out.append(" bytes \"");
            if (from > 0) {
                appendData(out, 0, CONTEXT_BYTES);
                out.append("\"... at offset ").append(from).append(" \"");
            }
            int to = Math.min(data.length, from + MAX_SHOWN_BYTES);
            appendData(out, from, to);
            out.append(to < value ? "\"..." : "\"");
        }
        return out.toString();
    }

    private void appendData(StringBuilder out, int from, int to) {
        for (int i = from; i < to; i++) {
            appendEscaped(out, data[i]);
        }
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
