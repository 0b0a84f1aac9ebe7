package io.clusterjar.internal.timeline;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A ring buffer of events, stored by column at about 50 bytes each and allocated in chunks of 512. When it is full, the
 * oldest chunk is passed to a callback and reused. Not thread-safe.
 */
final class EventRing {
    static final int CHUNK_SIZE = 512;

    private final int maxChunks;
    private final @Nullable Consumer<RecordedEvent> onEvict;
    private final ArrayDeque<Chunk> chunks = new ArrayDeque<>(0);
    private long evicted;

    private static final class Chunk {
        final long[] number = new long[CHUNK_SIZE];
        final long[] atNs = new long[CHUNK_SIZE];
        final EventKind[] kind = new EventKind[CHUNK_SIZE];
        final @Nullable TimelineLane[] lane = new TimelineLane[CHUNK_SIZE];
        final @Nullable TimelineLane[] other = new TimelineLane[CHUNK_SIZE];
        final long[] a = new long[CHUNK_SIZE];
        final long[] b = new long[CHUNK_SIZE];
        final long[] c = new long[CHUNK_SIZE];
        final String[] text = new String[CHUNK_SIZE];
        int size;

        RecordedEvent event(int i) {
            return new RecordedEvent(number[i], atNs[i], kind[i], lane[i], other[i], a[i], b[i], c[i], text[i]);
        }
    }

    /** Creates a ring that discards the evicted events. */
    EventRing(int limit) {
        this(limit, null);
    }

    /** Creates a ring for {@code limit} events, a multiple of {@link #CHUNK_SIZE}. */
    EventRing(int limit, @Nullable Consumer<RecordedEvent> onEvict) {
        this.maxChunks = limit / CHUNK_SIZE;
        this.onEvict = onEvict;
    }

    void add(
            long number,
            long atNs,
            EventKind kind,
            @Nullable TimelineLane lane,
            @Nullable TimelineLane other,
            long a,
            long b,
            long c,
            String text) {
        Chunk last = chunks.peekLast();
        if (last == null || last.size == CHUNK_SIZE) {
            last = nextChunk();
        }
        int i = last.size++;
        last.number[i] = number;
        last.atNs[i] = atNs;
        last.kind[i] = kind;
        last.lane[i] = lane;
        last.other[i] = other;
        last.a[i] = a;
        last.b[i] = b;
        last.c[i] = c;
        last.text[i] = text;
    }

    private Chunk nextChunk() {
        Chunk chunk;
        if (chunks.size() < maxChunks) {
            chunk = new Chunk();
        } else {
            chunk = chunks.remove();
            if (onEvict != null) {
                for (int i = 0; i < chunk.size; i++) {
                    onEvict.accept(chunk.event(i));
                }
            }
            evicted += chunk.size;
            chunk.size = 0;
        }
        chunks.add(chunk);
        return chunk;
    }

    long evicted() {
        return evicted;
    }

    void clear() {
        chunks.clear();
        evicted = 0;
    }

    /** Appends the first {@code limit} events whose number is at least {@code first}. Older chunks are not visited. */
    void copyFrom(long first, int limit, List<RecordedEvent> to) {
        ArrayDeque<Chunk> newer = new ArrayDeque<>();
        for (Iterator<Chunk> all = chunks.descendingIterator(); all.hasNext(); ) {
            newer.addFirst(all.next());
            if (newer.getFirst().number[0] <= first) {
                break;
            }
        }
        int left = limit;
        for (Chunk chunk : newer) {
            int found = Arrays.binarySearch(chunk.number, 0, chunk.size, first);
            for (int i = found < 0 ? -found - 1 : found; i < chunk.size && left > 0; i++, left--) {
                to.add(chunk.event(i));
            }
        }
    }

    /** Visits the events, oldest first. */
    void forEach(Consumer<RecordedEvent> consumer) {
        for (Chunk chunk : chunks) {
            for (int i = 0; i < chunk.size; i++) {
                consumer.accept(chunk.event(i));
            }
        }
    }
}
