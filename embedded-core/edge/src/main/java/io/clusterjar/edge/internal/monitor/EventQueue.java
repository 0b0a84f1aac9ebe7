package io.clusterjar.edge.internal.monitor;

import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.engine.util.Fifo;
import io.clusterjar.engine.util.SafeLog;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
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
    private final boolean isLog;
    private final EdgeThread thread;

    // Guarded by this.
    private final Fifo<EdgeEvent> events = new Fifo<>();
    private boolean closed;
    private long dropped;

    // Owned by the thread.
    private @Nullable EdgeEvent current;
    private long failures;
    private long nextWarningNs = System.nanoTime();

    /**
     * Creates a queue.
     *
     * @param isLog true for the log, which receives an event again if it ran out of memory. A listener never does.
     */
    EventQueue(String machine, Liveness liveness, Consumer<EdgeEvent> listener, Logger log, boolean isLog) {
        this.machine = machine;
        this.listener = listener;
        this.log = log;
        this.isLog = isLog;
        thread = liveness.newThread(isLog ? "clusterjar-edge-log" : "clusterjar-edge-listener", this::deliverAll);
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
        thread.start();
    }

    private void deliverAll() {
        for (EdgeEvent event = current != null ? current : take(); event != null; event = take()) {
            current = isLog ? event : null;
            Throwable failure = null;
            try {
                listener.accept(event);
            } catch (Throwable e) { // includes assertion errors, and checked exceptions of other JVM languages
                if (isLog) { // the classes of a listener are the application's concern
                    thread.onHandled(e);
                    if (e instanceof OutOfMemoryError) {
                        throw e;
                    }
                }
                failure = e;
                failures++;
            }
            current = null;
            warnIfDue(failure);
        }
    }

    /** Returns the next event, or null once the queue is closed and empty. */
    private synchronized @Nullable EdgeEvent take() {
        while (events.isEmpty() && !closed) {
            try {
                wait();
            } catch (InterruptedException _) {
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
            SafeLog.log(
                    log, Level.WARNING, machine + ": a listener threw an exception (" + failures + " so far)", failure);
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
        if (!thread.join(timeout)) {
            synchronized (this) {
                events.clear();
            }
            thread.interrupt();
            if (!thread.join(timeout)) {
                log.log(Level.WARNING, machine + ": a listener is still running on thread " + thread.name());
            }
        }
    }
}
