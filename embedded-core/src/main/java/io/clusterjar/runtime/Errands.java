package io.clusterjar.runtime;

import io.clusterjar.base.Fifo;
import io.clusterjar.base.LazyLogger;
import io.clusterjar.base.Warnings;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What takes long and touches no node, such as making files last: begun in order, on threads of its own, which begin
 * when no other is free: so no node waits for the disk of another. Any thread; nothing here waits for a safepoint.
 *
 * <p>Nodes wait for what is done here, so its threads live on whatever happens: they wait by monitors, which need no
 * memory of the heap.
 */
final class Errands {
    private static final Logger LOG = LazyLogger.of(Errands.class);
    private static final int MAX_THREADS = 8;

    private final String threadName;
    private final Fifo<Runnable> waiting = new Fifo<>();
    private final List<Thread> threads = new ArrayList<>();
    private int running;
    private boolean closed;

    Errands(String threadName) {
        this.threadName = threadName;
    }

    /** Has {@code errand} done. Ignored once this is closed. */
    synchronized void add(Runnable errand) {
        if (closed) {
            return;
        }
        waiting.add(errand);
        notifyAll();
        if (running + waiting.size() > threads.size() && threads.size() < MAX_THREADS) {
            startThread();
        }
    }

    /** With too few threads the others do it all; without any, the errand is as if it had never come. */
    private void startThread() {
        Thread thread = new Thread(this::run, threads.isEmpty() ? threadName : threadName + threads.size());
        thread.setDaemon(true);
        threads.add(thread);
        try {
            thread.start();
        } catch (OutOfMemoryError e) { // there is no room for another thread
            threads.remove(thread);
            if (threads.isEmpty()) {
                waiting.removeLast();
                throw e;
            }
        }
    }

    private void run() {
        for (Runnable errand = next(); errand != null; errand = next()) {
            try {
                errand.run();
            } catch (Throwable e) {
                Warnings.log(LOG, Level.ERROR, "", threadName, ": background task failed", e);
            }
            done();
        }
    }

    /** Waits for the next errand; null when there will be none. */
    private synchronized @Nullable Runnable next() {
        while (waiting.isEmpty() && !closed) {
            try {
                wait();
            } catch (InterruptedException e) {
                assert !Thread.currentThread().isInterrupted(); // it is meant for nobody here
            }
        }
        Runnable next = waiting.poll();
        running += next == null ? 0 : 1;
        return next;
    }

    private synchronized void done() {
        running--;
        notifyAll();
    }

    /** Waits until all is done; whether there was anything. */
    synchronized boolean await() {
        boolean busy = running > 0 || !waiting.isEmpty();
        boolean interrupted = false;
        while (running > 0 || !waiting.isEmpty()) {
            try {
                wait();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return busy;
    }

    /** Does what is left and ends the threads. */
    void close() {
        List<Thread> last;
        synchronized (this) {
            closed = true;
            notifyAll();
            last = List.copyOf(threads);
        }
        last.forEach(thread -> Uninterrupted.until(thread::join));
    }
}
