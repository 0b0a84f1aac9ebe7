package io.clusterjar.requests;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** A bounded buffer of the latest requests to a deployment, oldest first. Thread-safe. */
public final class ExchangeLog {
    public static final int MAX_EXCHANGES = 65_536;

    public static final long MAX_BYTES = 32L * 1024 * 1024;

    private final Deque<Exchange> kept = new ArrayDeque<>();
    private long bytes;
    private long forgotten;
    private volatile Consumer<Exchange> listener = exchange -> {};

    public ExchangeLog() {}

    /** Sets the listener for new records. It is called on the thread that adds them. */
    public void listener(Consumer<Exchange> hears) {
        listener = hears;
    }

    public void add(Exchange exchange) {
        synchronized (kept) {
            kept.addLast(exchange);
            bytes += exchange.bytes();
            while (kept.size() > MAX_EXCHANGES || bytes > MAX_BYTES && kept.size() > 1) {
                bytes -= kept.removeFirst().bytes();
                forgotten++;
            }
        }
        listener.accept(exchange);
    }

    public List<Exchange> all() {
        synchronized (kept) {
            return new ArrayList<>(kept);
        }
    }

    /** Returns the number of records dropped because the buffer was full. */
    public long forgotten() {
        synchronized (kept) {
            return forgotten;
        }
    }

    public void clear() {
        synchronized (kept) {
            kept.clear();
            bytes = 0;
            forgotten = 0;
        }
    }
}
