package io.clusterjar.edge.internal.outbox;

import io.clusterjar.edge.internal.outbox.DeliveredFiles.Entry;
import io.clusterjar.engine.config.QueueLimits;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.DiskBudget;
import io.clusterjar.engine.port.disk.Volume;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The delivered events, which are kept on disk in case the central server loses them, and the highest cursor of each
 * sender. The heap holds no event. Used by the thread of a {@link Forwarder}.
 *
 * <pre>
 * 000000000007.events    a segment: batches in the order of their delivery. The oldest is deleted as a whole.
 * senders                the cursors at the last deletion, by which a loss of deleted events is counted
 * </pre>
 */
public final class DeliveredLog implements AutoCloseable {
    static final long KEEP_MS = TimeUnit.HOURS.toMillis(2);
    /** The time after its last batch for which a sender's cursor is kept. */
    static final long KEEP_SENDER_MS = TimeUnit.DAYS.toMillis(30);
    /** The number of senders. The one whose last batch is oldest is forgotten first. */
    static final int MAX_SENDERS = 256;

    private static final String SENDERS = "senders";
    /** A segment holds at most this fraction of the limit. */
    private static final int SEGMENTS = 64;

    /** This much stays until the disk is nearly full. */
    private static final long MIN_KEPT_BYTES = 1 << 20;

    private static final long MAX_SEGMENT_BYTES = 256 * 1024;
    private static final long MAX_SEGMENT_EVENTS = 4096;
    private static final long MAX_SEGMENT_MS = TimeUnit.MINUTES.toMillis(5);

    /** Receives the kept batches. */
    interface Reader {
        void accept(DeliveredBatch batch) throws IOException;
    }

    private record Sender(Cursor cursor, long lastMs) {}

    private static final class Segment {
        final String name;
        final long firstMs;
        long lastMs;
        long events;
        long bytes;

        Segment(String name, long firstMs) {
            this.name = name;
            this.firstMs = firstMs;
        }
    }

    private final DeliveredFiles files;
    private final QueueLimits limits;
    private final DiskBudget budget;
    private final LongSupplier clockMs;
    private final LongSupplier unixMs;
    private final Deque<Segment> segments = new ArrayDeque<>();
    private final Map<String, Sender> senders = new LinkedHashMap<>();
    /** The segment that gets the next batch. One of an earlier start may end with a torn entry. */
    private @Nullable Segment open;

    private boolean loaded;
    private long lastAddMs;
    private long lastNumber;
    private long events;
    private long bytes;

    /**
     * Creates a log, which opens and reads its directory on first use.
     *
     * @param clockMs a monotonic clock
     * @param unixMs the wall clock, which only gives the age of the entries of earlier starts
     */
    public DeliveredLog(
            Supplier<Disk> directory,
            String stream,
            QueueLimits limits,
            DiskBudget budget,
            LongSupplier clockMs,
            LongSupplier unixMs,
            Consumer<String> warnings) {
        files = new DeliveredFiles(directory, stream, warnings);
        this.limits = limits;
        this.budget = budget;
        this.clockMs = clockMs;
        this.unixMs = unixMs;
        lastAddMs = clockMs.getAsLong();
    }

    /** Returns false if the directory cannot be listed. The next call tries again. */
    private boolean load() {
        List<String> names = loaded ? null : files.list();
        if (names == null) {
            return loaded;
        }
        loaded = true;
        for (String name : names) {
            if (name.matches("\\d{12}\\.events")) {
                lastNumber = Long.parseLong(name.substring(0, name.indexOf('.')));
                Segment segment = new Segment(name, clockMs.getAsLong());
                segment.lastMs = segment.firstMs - KEEP_MS;
                segments.add(segment);
                entriesOf(name).forEach(entry -> account(segment, entry.batch(), timeOf(entry)));
            }
        }
        entriesOf(SENDERS)
                .forEach(entry -> remember(entry.batch().sender(), entry.batch().end(), timeOf(entry)));
        return true;
    }

    private List<Entry> entriesOf(String name) {
        return Objects.requireNonNullElse(files.read(name), List.of());
    }

    private long timeOf(Entry entry) {
        return clockMs.getAsLong() - Math.max(0, unixMs.getAsLong() - entry.unixMs());
    }

    private void account(Segment segment, DeliveredBatch batch, long timeMs) {
        segment.lastMs = timeMs;
        segment.events += batch.events().size();
        segment.bytes += batch.lengthBytes();
        events += batch.events().size();
        bytes += batch.lengthBytes();
        remember(batch.sender(), batch.end(), timeMs);
    }

    private void remember(String sender, Cursor cursor, long timeMs) {
        Sender known = senders.get(sender);
        if (cursor.count() > (known == null ? 0 : known.cursor().count())) {
            senders.put(sender, new Sender(cursor, timeMs));
        }
        if (senders.size() > MAX_SENDERS) {
            senders.entrySet().stream()
                    .min((a, b) ->
                            Long.compare(a.getValue().lastMs(), b.getValue().lastMs()))
                    .ifPresent(oldest -> senders.remove(oldest.getKey()));
        }
    }

    /** Records that the central server has had a cursor, unless a higher one is known. */
    void remember(String sender, Cursor cursor) {
        load();
        remember(sender, cursor, clockMs.getAsLong());
    }

    /** Stores batches, and returns when they are on disk. After a disk error, only their cursors are known. */
    void add(List<DeliveredBatch> batches) {
        long nowMs = clockMs.getAsLong();
        lastAddMs = nowMs;
        if (load()) {
            List<Entry> unwritten = new ArrayList<>();
            for (DeliveredBatch batch : batches) {
                for (int start = 0, size = batch.events().size(); start < size; ) {
                    if (open == null || isFull(open, 0, 0) || nowMs - open.firstMs >= MAX_SEGMENT_MS) {
                        write(unwritten);
                        open = new Segment(String.format(Locale.ROOT, "%012d.events", ++lastNumber), nowMs);
                        segments.add(open);
                    }
                    DeliveredBatch part = batch.slice(start, endOfPart(open, batch.events(), start));
                    account(open, part, nowMs);
                    unwritten.add(new Entry(unixMs.getAsLong(), part));
                    start += part.events().size();
                }
            }
            write(unwritten);
        }
        batches.forEach(batch -> remember(batch.sender(), batch.end(), nowMs));
    }

    private int endOfPart(Segment segment, List<Event> batch, int start) {
        int end = start;
        for (long partBytes = 0; end < batch.size() && !isFull(segment, end - start, partBytes); end++) {
            partBytes += batch.get(end).lengthBytes();
        }
        return end;
    }

    private boolean isFull(Segment segment, long moreEvents, long moreBytes) {
        long count = segment.events + moreEvents;
        return count > 0
                && (count >= Math.min(MAX_SEGMENT_EVENTS, limits.events() / SEGMENTS)
                        || segment.bytes + moreBytes >= Math.min(MAX_SEGMENT_BYTES, limits.bytes() / SEGMENTS));
    }

    private void write(List<Entry> entries) {
        if (open != null && !entries.isEmpty() && !files.append(open.name, entries)) {
            open = null;
        }
        entries.clear();
    }

    /** Returns the highest cursor of each sender. */
    Map<String, Cursor> cursors() {
        load();
        Map<String, Cursor> cursors = new LinkedHashMap<>();
        senders.forEach((name, sender) -> cursors.put(name, sender.cursor()));
        return cursors;
    }

    /** Returns the time since the last batch, or since the start. */
    long idleMs() {
        return clockMs.getAsLong() - lastAddMs;
    }

    boolean hasEvents() {
        load();
        return !segments.isEmpty();
    }

    /** Passes the intact batches to {@code reader}, oldest first. */
    void read(Reader reader) throws IOException {
        for (Segment segment : segments) {
            for (Entry entry : entriesOf(segment.name)) {
                reader.accept(entry.batch());
            }
        }
    }

    /** Deletes the oldest events until the rest fits into the limit beside the undelivered ones, and onto the disk. */
    void makeRoom(long queuedEvents, long queuedBytes) {
        load();
        deleteWhile(() ->
                events > limits.events() - queuedEvents || bytes > limits.bytes() - queuedBytes || isShortOfSpace());
    }

    private boolean isShortOfSpace() {
        Volume volume = files.volume();
        return bytes > MIN_KEPT_BYTES ? !budget.isAmple(volume) : budget.levelOf(volume) != DiskBudget.Level.ENOUGH;
    }

    /** Deletes the events that are {@link #KEEP_MS} old, and forgets the senders without a batch in {@code senderMs}. */
    void expire(long senderMs) {
        long nowMs = clockMs.getAsLong();
        senders.values().removeIf(sender -> nowMs - sender.lastMs() >= senderMs);
        deleteWhile(() -> nowMs - segments.element().lastMs >= KEEP_MS);
    }

    private void deleteWhile(Supplier<Boolean> condition) {
        for (boolean first = true; !segments.isEmpty() && condition.get(); first = false) {
            if (first) {
                storeSenders();
            }
            Segment oldest = segments.remove();
            files.delete(oldest.name);
            events -= oldest.events;
            bytes -= oldest.bytes;
            open = segments.isEmpty() ? null : open;
        }
    }

    private void storeSenders() {
        long offsetMs = unixMs.getAsLong() - clockMs.getAsLong();
        List<Entry> entries = new ArrayList<>();
        senders.forEach((name, sender) ->
                entries.add(new Entry(sender.lastMs() + offsetMs, DeliveredBatch.empty(name, sender.cursor()))));
        files.replace(SENDERS, entries);
    }

    @Override
    public void close() {
        files.close();
    }
}
