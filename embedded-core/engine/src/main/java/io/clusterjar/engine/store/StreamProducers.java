package io.clusterjar.engine.store;

import io.clusterjar.engine.util.Bytes;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The deduplication state of a stream: for each producer, its recent idempotent IDs and the entries that they added.
 * A record expires a fixed duration after the timestamp of its entry. Lookups ignore expired records, and writes
 * remove them. Modified by the node's thread only.
 */
public final class StreamProducers {
    public static final long DEFAULT_DURATION_SECONDS = 100;
    public static final long DEFAULT_MAX_SIZE = 100;
    public static final long MAX_DURATION_SECONDS = 86_400;
    public static final long MAX_MAX_SIZE = 10_000;

    private static final long SWEEP_INTERVAL_MS = 1000;
    /** Approximate size of a producer or a record, without its name. */
    private static final int RECORD_BYTES = 112;

    /** Names are Latin-1, so they sort like their bytes. The records of a producer are in insertion order. */
    private final TreeMap<String, LinkedHashMap<String, StreamId>> producers = new TreeMap<>();

    private long durationSeconds = DEFAULT_DURATION_SECONDS;
    private long maxSize = DEFAULT_MAX_SIZE;
    private long added;
    private long duplicates;
    private long memoryBytes;
    private long sweptAtMs;

    public long durationSeconds() {
        return durationSeconds;
    }

    /** Returns the maximum number of records per producer. */
    public long maxSize() {
        return maxSize;
    }

    /** Sets the limits. Returns true if they changed, which discards all records. */
    public boolean configure(long newDurationSeconds, long newMaxSize) {
        if (newDurationSeconds == durationSeconds && newMaxSize == maxSize) {
            return false;
        }
        durationSeconds = newDurationSeconds;
        maxSize = newMaxSize;
        producers.clear();
        memoryBytes = 0;
        return true;
    }

    /** Returns the number of records ever added. */
    public long added() {
        return added;
    }

    /** Returns the number of duplicates ever detected. */
    public long duplicates() {
        return duplicates;
    }

    public void countDuplicate() {
        duplicates++;
    }

    /** Sets the counters that were read from an RDB. */
    public void restoreCounters(long addedCount, long duplicateCount) {
        added = addedCount;
        duplicates = duplicateCount;
    }

    /** Returns the entry that was added under an idempotent ID, or null if there is no unexpired record. */
    public @Nullable StreamId find(byte[] producer, byte[] idempotentId, long nowMs) {
        Map<String, StreamId> records = producers.get(Bytes.text(producer));
        StreamId id = records == null ? null : records.get(Bytes.text(idempotentId));
        return id == null || isExpired(id, nowMs) ? null : id;
    }

    /** Adds or replaces a record, and evicts the producer's oldest one if it has too many. */
    public void record(byte[] producer, byte[] idempotentId, StreamId id) {
        Map<String, StreamId> records = producers.computeIfAbsent(Bytes.text(producer), _ -> new LinkedHashMap<>());
        memoryBytes += records.isEmpty() ? RECORD_BYTES + producer.length : 0;
        String name = Bytes.text(idempotentId);
        memoryBytes += records.remove(name) == null ? bytes(name) : 0;
        records.put(name, id);
        added++;
        if (records.size() > maxSize) {
            String oldest = records.keySet().iterator().next();
            records.remove(oldest);
            memoryBytes -= bytes(oldest);
        }
    }

    /** Removes each producer's oldest records if they have expired. Runs at most once per second. */
    public void sweep(long nowMs) {
        if (Math.abs(nowMs - sweptAtMs) < SWEEP_INTERVAL_MS) {
            return;
        }
        sweptAtMs = nowMs;
        producers.entrySet().removeIf(producer -> sweep(producer.getKey(), producer.getValue(), nowMs));
    }

    /** Returns true if no record remains. */
    private boolean sweep(String producer, Map<String, StreamId> records, long nowMs) {
        Iterator<Map.Entry<String, StreamId>> oldestFirst = records.entrySet().iterator();
        while (oldestFirst.hasNext()) {
            Map.Entry<String, StreamId> oldest = oldestFirst.next();
            if (!isExpired(oldest.getValue(), nowMs)) {
                return false;
            }
            memoryBytes -= bytes(oldest.getKey());
            oldestFirst.remove();
        }
        memoryBytes -= bytes(producer);
        return true;
    }

    private static long bytes(String name) {
        return (long) RECORD_BYTES + name.length();
    }

    private boolean isExpired(StreamId id, long nowMs) {
        return id.ms() >= 0 && id.ms() <= nowMs - durationSeconds * 1000;
    }

    /** Returns the number of producers with an unexpired record. */
    public long producerCount(long nowMs) {
        return producers.values().stream()
                .filter(records -> count(records, nowMs) > 0)
                .count();
    }

    /** Returns the number of unexpired records. */
    public long recordCount(long nowMs) {
        return producers.values().stream()
                .mapToLong(records -> count(records, nowMs))
                .sum();
    }

    private long count(Map<String, StreamId> records, long nowMs) {
        return records.values().stream().filter(id -> !isExpired(id, nowMs)).count();
    }

    long memoryBytes() {
        return memoryBytes;
    }

    boolean hasDefaultLimits() {
        return durationSeconds == DEFAULT_DURATION_SECONDS && maxSize == DEFAULT_MAX_SIZE;
    }

    /** Returns true if the state equals that of a new instance. */
    public boolean isInitial() {
        return hasDefaultLimits() && producers.isEmpty() && added == 0 && duplicates == 0;
    }

    StreamProducers copy() {
        StreamProducers copy = new StreamProducers();
        copy.configure(durationSeconds, maxSize);
        producers.forEach((name, records) -> copy.producers.put(name, new LinkedHashMap<>(records)));
        copy.restoreCounters(added, duplicates);
        copy.memoryBytes = memoryBytes;
        return copy;
    }

    void writeRdb(RdbEncoder out) {
        out.length(durationSeconds);
        out.length(maxSize);
        out.length(producers.size());
        producers.forEach((producer, records) -> {
            out.string(Bytes.latin1(producer));
            out.length(records.size());
            records.forEach((name, id) -> {
                out.string(Bytes.latin1(name));
                out.length(id.ms());
                out.length(id.seq());
            });
        });
        out.length(added);
        out.length(duplicates);
    }

    /** Omits the records of deleted entries, which {@code XIDMPRECORD} rejects. */
    void rewriteAof(StreamValue stream, byte[] key, CommandSink out) {
        if (!hasDefaultLimits() || !producers.isEmpty()) {
            out.command("XCFGSET", key, "IDMP-DURATION", durationSeconds, "IDMP-MAXSIZE", maxSize);
        }
        producers.forEach((producer, records) -> records.forEach((name, id) -> {
            if (stream.contains(id)) {
                out.command("XIDMPRECORD", key, Bytes.latin1(producer), Bytes.latin1(name), id.text());
            }
        }));
    }
}
