package io.clusterjar.engine.recording;

import static io.clusterjar.engine.recording.RecordLog.CHAR;
import static io.clusterjar.engine.recording.RecordLog.INT;
import static io.clusterjar.engine.recording.RecordLog.LONG;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A summary of the writes whose records have been evicted: one span of marks for each term. It cannot name a lost
 * write, but it can show that none was lost. The spans include all imports of a slot migration, which may carry such a
 * write. Thread-safe.
 */
public final class EvictedWrites {
    /** The changes of a term from one mark to another, both included. */
    public record Span(int term, long firstMark, long lastMark) {
        private Span union(Span other) {
            return new Span(term, Math.min(firstMark, other.firstMark), Math.max(lastMark, other.lastMark));
        }
    }

    private final Map<Integer, Span> spans = new LinkedHashMap<>();
    /** By node, its data when it had last migrated all its slots and keys to other shards. */
    private final Map<String, Position> drained = new LinkedHashMap<>();

    private boolean inconclusive;

    /** Adds the writes of a chunk, except those whose client has turned replies off or had disconnected. */
    synchronized void add(ChunkPool.Chunk chunk) {
        byte[] bytes = chunk.bytes;
        boolean abandoned = false;
        int term = 0;
        long firstMark = 0;
        long lastMark = 0;
        for (int at = 0; at < chunk.usedBytes; at += (char) CHAR.get(bytes, at)) {
            int flags = bytes[at + 2] & 0xFF;
            boolean write = (flags & (RecordLog.WRITE | RecordLog.UNIT)) != 0
                    && (flags & (RecordLog.MOVE | RecordLog.MUTED)) == 0;
            if (write && !abandoned) {
                int next = (int) INT.get(bytes, at + 20);
                long mark = (long) LONG.get(bytes, at + 24);
                if (next != term) {
                    add(new Span(term, firstMark, lastMark));
                    term = next;
                    firstMark = mark;
                }
                lastMark = mark;
            }
            abandoned = flags == RecordLog.CONTEXT && (int) INT.get(bytes, at + 12) >= 0;
        }
        add(new Span(term, firstMark, lastMark));
    }

    synchronized void addImport(Position after) {
        add(new Span(after.term(), after.mark(), after.mark()));
    }

    private void add(Span span) {
        if (span.term < 0 || spans.size() == Lineage.MAX_TERMS) {
            inconclusive = true;
        } else if (span.term > 0) {
            spans.merge(span.term, span, Span::union);
        }
    }

    synchronized void addDrained(String node, Position data) {
        drained.put(node, data);
    }

    /** Notes an event that may have lost a write although its span survives, such as a migration that deletes a key. */
    synchronized void setInconclusive() {
        inconclusive = true;
    }

    /** Returns true if a write may have been lost even if all spans survive. */
    public synchronized boolean isInconclusive() {
        return inconclusive;
    }

    public synchronized List<Span> spans() {
        return List.copyOf(spans.values());
    }

    /** Returns the data sets whose keys have all been deleted or migrated. */
    public synchronized List<Position> drained() {
        return List.copyOf(drained.values());
    }

    synchronized void clear() {
        spans.clear();
        drained.clear();
        inconclusive = false;
    }
}
