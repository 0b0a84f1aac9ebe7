package io.clusterjar.timeseries;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The samples of a series, as a sorted sequence of chunks. An append takes constant time, apart from the search that
 * starts a chunk. Any other write encodes only the chunks at its edges again.
 */
final class Chunks {
    /** Late samples enlarge a chunk. It is split when it exceeds the chunk size by this factor. */
    private static final double SPLIT_FACTOR = 1.2;

    private final boolean compressed;
    /** The chunks by first timestamp. None is empty. */
    private final TreeMap<Long, Chunk> byStart = new TreeMap<>();

    private @Nullable Chunk last;
    private long samples;
    private long sizeBytes;
    private long memoryBytes;

    Chunks(boolean compressed) {
        this.compressed = compressed;
    }

    Collection<Chunk> all() {
        return Collections.unmodifiableCollection(byStart.values());
    }

    long samples() {
        return samples;
    }

    /** Returns the sum of the sizes that the chunks have in Redis. */
    long sizeBytes() {
        return sizeBytes;
    }

    long memoryBytes() {
        return memoryBytes;
    }

    /** Returns the last timestamp, or 0 if there is none. */
    long lastTimestamp() {
        return last == null ? 0 : last.lastTimestamp();
    }

    /** Returns the last value, or 0 if there is none. */
    double lastValue() {
        return last == null ? 0 : last.lastValue();
    }

    /** Returns an upper bound of the memory that a write at this timestamp allocates. */
    long bytesToWrite(long timestamp) {
        Chunk chunk = chunkFor(timestamp);
        return chunk == null ? 0 : 3 * chunk.memoryBytes();
    }

    /** Appends a later sample to the last chunk. Returns false if it needs a new chunk. */
    boolean tryAppend(long timestamp, double value) {
        Chunk chunk = last;
        if (chunk == null) {
            return false;
        }
        account(chunk, -1);
        boolean appended = chunk.tryAppend(timestamp, value);
        account(chunk, 1);
        return appended;
    }

    /** Adds a chunk whose timestamps overlap no other chunk. An empty chunk is dropped. */
    void add(Chunk chunk) {
        if (chunk.count() > 0) {
            byStart.put(chunk.firstTimestamp(), chunk);
            last = byStart.lastEntry().getValue();
            account(chunk, 1);
        }
    }

    private void remove(Chunk chunk) {
        byStart.remove(chunk.firstTimestamp());
        last = byStart.isEmpty() ? null : byStart.lastEntry().getValue();
        account(chunk, -1);
    }

    private void account(Chunk chunk, long sign) {
        samples += sign * chunk.count();
        sizeBytes += sign * chunk.sizeBytes();
        memoryBytes += sign * chunk.memoryBytes();
    }

    /** Returns the chunk to which a timestamp belongs, or null if there is no chunk. */
    private @Nullable Chunk chunkFor(long timestamp) {
        if (last == null || timestamp >= last.firstTimestamp()) {
            return last;
        }
        Map.Entry<Long, Chunk> floor = byStart.floorEntry(timestamp);
        return (floor == null ? byStart.firstEntry() : floor).getValue();
    }

    /** Inserts or replaces a sample that is not later than the last one. */
    void upsert(long timestamp, double value, int chunkBytes) {
        Chunk old = Objects.requireNonNull(chunkFor(timestamp));
        if (timestamp == old.lastTimestamp()) {
            account(old, -1);
            old.replaceLast(value);
            account(old, 1);
            return;
        }
        Chunk rewritten = new Chunk(compressed, old.sizeBytes());
        SampleCursor reader = old.reader();
        boolean more = reader.next();
        for (; more && reader.timestamp() < timestamp; more = reader.next()) {
            rewritten.append(reader.timestamp(), reader.value());
        }
        rewritten.append(timestamp, value);
        for (; more; more = reader.next()) {
            if (reader.timestamp() != timestamp) {
                rewritten.append(reader.timestamp(), reader.value());
            }
        }
        replace(old, rewritten, chunkBytes);
    }

    private void replace(Chunk old, Chunk rewritten, int chunkBytes) {
        List<Chunk> parts = List.of(rewritten);
        if (rewritten.usedBytes() > chunkBytes * SPLIT_FACTOR) {
            parts = List.of(new Chunk(compressed, chunkBytes), new Chunk(compressed, chunkBytes));
            SampleCursor reader = rewritten.reader();
            for (int i = 0; reader.next(); i++) {
                parts.get(i < rewritten.count() / 2 ? 0 : 1).append(reader.timestamp(), reader.value());
            }
        }
        remove(old);
        parts.forEach(this::add);
    }

    /** Deletes the samples in a closed interval, and returns their number. */
    long delete(long from, long to, int chunkBytes) {
        long before = samples;
        for (Chunk old : List.copyOf(overlapping(from, to).values())) {
            if (from <= old.firstTimestamp() && old.lastTimestamp() <= to) {
                remove(old);
            } else if (from <= old.lastTimestamp()) {
                Chunk rewritten = new Chunk(compressed, old.sizeBytes());
                for (SampleCursor reader = old.reader(); reader.next(); ) {
                    if (reader.timestamp() < from || reader.timestamp() > to) {
                        rewritten.append(reader.timestamp(), reader.value());
                    }
                }
                replace(old, rewritten, chunkBytes);
            }
        }
        return before - samples;
    }

    /** Frees the chunks that end before a timestamp. */
    void trim(long timestamp) {
        while (!byStart.isEmpty() && byStart.firstEntry().getValue().lastTimestamp() < timestamp) {
            remove(byStart.firstEntry().getValue());
        }
    }

    long countBefore(long timestamp) {
        long count = 0;
        for (Chunk chunk : byStart.headMap(timestamp).values()) {
            if (chunk.lastTimestamp() < timestamp) {
                count += chunk.count();
            } else {
                for (SampleCursor reader = chunk.reader(); reader.next() && reader.timestamp() < timestamp; ) {
                    count++;
                }
            }
        }
        return count;
    }

    /** Returns the number of samples in the chunks that a write to a closed interval touches. */
    long samplesToDecode(long from, long to) {
        long count = 0;
        for (Chunk chunk : overlapping(from, byStart.isEmpty() ? to : Math.max(to, byStart.firstKey()))
                .values()) {
            count += chunk.count();
        }
        return count;
    }

    private NavigableMap<Long, Chunk> overlapping(long from, long to) {
        if (from > to) {
            return Collections.emptyNavigableMap();
        }
        return byStart.subMap(Objects.requireNonNullElse(byStart.floorKey(from), from), true, to, true);
    }

    /** Returns the samples in a closed interval. */
    SampleCursor cursor(long from, long to, boolean reverse) {
        NavigableMap<Long, Chunk> chunks = overlapping(from, to);
        return reverse
                ? new ReverseCursor(chunks.descendingMap().values().iterator(), from, to)
                : new ForwardCursor(chunks.values().iterator(), from, to);
    }

    Chunks copy() {
        Chunks copy = new Chunks(compressed);
        byStart.values().forEach(chunk -> copy.add(chunk.copy()));
        return copy;
    }
}
