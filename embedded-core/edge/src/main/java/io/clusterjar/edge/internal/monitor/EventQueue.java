package io.clusterjar.edge.internal.monitor;

import io.clusterjar.edge.EdgeEvent;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes events to one listener, in order and on a thread of its own, which starts with the first event. A full queue
 * drops its oldest event. Thread-safe.
 */
final class EventQueue {
    static final int CAPACITY = 1024;

    private static final long WARNING_INTERVAL_NS = Duration.ofMinutes(1).toNanos();

    private final String machine;
    private final Consumer<EdgeEvent> listener;
    private final Logger log;
    private final Thread thread;

    // Guarded by this.
    private final Queue<EdgeEvent> events = new ArrayDeque<>();
    private boolean started;
    private boolean closed;
    private long dropped;

    // Owned by the thread.
    private long failures;
    private long nextWarningNs = System.nanoTime();

    EventQueue(String machine, String threadName, Consumer<EdgeEvent> listener, Logger log) {
        this.machine = machine;
        this.listener = listener;
        this.log = log;
        thread = new Thread(this::deliverAll, threadName);
        thread.setDaemon(true);
    }

    /** Queues an event without blocking. */
    synchronized void add(EdgeEvent event) {
        if (closed) {
            return;
        }
        if (events.size() == CAPACITY) {
            events.remove();
            dropped++;
        }
        events.add(event);
        notifyAll();
        if (!started) {
            started = true;
            thread.start();
        }
    }

    private void deliverAll() {
        for (EdgeEvent event = take(); event != null; event = take()) {
            Throwable failure = null;
            try {
                listener.accept(event);
            } catch (Throwable e) { // includes assertion errors, and checked exceptions of other JVM languages
                failure = e;
                failures++;
            }
            warnIfDue(failure);
        }
    }

    /** Returns the next event, or null once the queue is closed and empty. */
    private synchronized @Nullable EdgeEvent take() {
        while (events.isEmpty() && !closed) {
            try {
                wait();
            } catch (InterruptedException e) {
                continue; // a listener may interrupt its own thread; only close() ends the delivery
            }
        }
        return events.poll();
    }

    private void warnIfDue(@Nullable Throwable failure) {
        long nowNs = System.nanoTime();
        if (nowNs - nextWarningNs < 0) {
            return;
        }
        long lost = takeDropped();
        if (lost > 0) {
            log.log(Level.WARNING, machine + ": dropped " + lost + " events, because a listener is too slow");
        }
        if (failure != null) {
            log.log(Level.WARNING, machine + ": a listener threw an exception (" + failures + " so far)", failure);
        }
        if (lost > 0 || failure != null) {
            nextWarningNs = nowNs + WARNING_INTERVAL_NS;
        }
    }

    private synchronized long takeDropped() {
        long count = dropped;
        dropped = 0;
        return count;
    }

    /** Delivers the queued events for at most {@code timeout}, then drops the rest and interrupts the listener. */
    void close(Duration timeout) {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        if (!Threads.join(thread, timeout)) {
            synchronized (this) {
                events.clear();
            }
            thread.interrupt();
            if (!Threads.join(thread, timeout)) {
                log.log(Level.WARNING, machine + ": a listener is still running on thread " + thread.getName());
            }
        }
    }
}
