package io.clusterjar.engine.intercept;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** A bounded buffer of the latest requests to a deployment, oldest first. Thread-safe. */
public final class JournalBuffer {
    public static final int MAX_RECORDS = 65_536;

    public static final long MAX_BYTES = 32L * 1024 * 1024;

    private final Deque<JournalRecord> records = new ArrayDeque<>();
    private long bytes;
    private long dropped;
    private volatile Consumer<JournalRecord> listener = _ -> {};

    public JournalBuffer() {}

    /** Sets the listener for new records. It is called on the thread that adds them. */
    public void setListener(Consumer<JournalRecord> newListener) {
        listener = newListener;
    }

    public void add(JournalRecord entry) {
        synchronized (records) {
            records.addLast(entry);
            bytes += entry.sizeBytes();
            while (records.size() > MAX_RECORDS || bytes > MAX_BYTES && records.size() > 1) {
                bytes -= records.removeFirst().sizeBytes();
                dropped++;
            }
        }
        listener.accept(entry);
    }

    public List<JournalRecord> all() {
        synchronized (records) {
            return new ArrayList<>(records);
        }
    }

    /** Returns the number of records dropped because the buffer was full. */
    public long dropped() {
        synchronized (records) {
            return dropped;
        }
    }

    public void clear() {
        synchronized (records) {
            records.clear();
            bytes = 0;
            dropped = 0;
        }
    }
}
