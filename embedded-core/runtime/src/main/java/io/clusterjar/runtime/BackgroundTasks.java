package io.clusterjar.runtime;

import io.clusterjar.engine.util.Causes;
import io.clusterjar.engine.util.Fifo;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.engine.util.SafeLog;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A thread pool for slow tasks that access no node state, such as fsync. Tasks start in order. A thread is added when
 * none is idle, so that one node's disk does not delay another. Thread-safe; never waits for a safepoint.
 *
 * <p>Nodes wait for these tasks, so the threads must survive any failure. They block on monitors, which do not
 * allocate.
 */
final class BackgroundTasks {
    private static final Logger LOG = LazyLogger.of(BackgroundTasks.class);
    static final int MAX_THREADS = 8;

    private final String threadName;
    private final Fifo<Runnable> queue = new Fifo<>();
    private final List<Thread> threads = new ArrayList<>();
    private int running;
    /** The callers of {@link #awaitIdle}. Without any, a task wakes only one thread. */
    private int idleWaiters;

    private boolean closed;

    BackgroundTasks(String threadName) {
        this.threadName = threadName;
    }

    /** Submits a task. Does nothing after {@link #close}. */
    synchronized void submit(Runnable task) {
        if (closed) {
            return;
        }
        queue.add(task);
        if (idleWaiters > 0) {
            notifyAll();
        } else {
            notify();
        }
        if (running + queue.size() > threads.size() && threads.size() < MAX_THREADS) {
            startThread();
        }
    }

    /** Adds a thread. If that fails, the existing threads run the task; if there are none, the task is rejected. */
    private void startThread() {
        Thread thread = new Thread(this::run, threads.isEmpty() ? threadName : threadName + threads.size());
        thread.setDaemon(true);
        Causes.prepareToCatch(Throwable.class, OutOfMemoryError.class, LinkageError.class);
        threads.add(thread);
        try {
            thread.start();
        } catch (OutOfMemoryError e) { // cannot create a native thread
            threads.remove(thread);
            if (threads.isEmpty()) {
                queue.removeLast();
                throw e;
            }
        }
    }

    private void run() {
        for (Runnable task = next(); task != null; task = next()) {
            try {
                runLogged(task);
            } catch (OutOfMemoryError | LinkageError _) {
                continue; // the arguments of the log call need memory and classes too
            } finally {
                onTaskDone();
            }
        }
    }

    private void runLogged(Runnable task) {
        try {
            task.run();
        } catch (Throwable e) {
            SafeLog.log(LOG, Level.ERROR, "", threadName, ": background task failed", e);
        }
    }

    /** Waits for the next task. Returns null once the pool is closed and empty. */
    private synchronized @Nullable Runnable next() {
        while (queue.isEmpty() && !closed) {
            try {
                wait();
            } catch (InterruptedException _) {
                assert !Thread.currentThread().isInterrupted(); // pool threads ignore interrupts
            }
        }
        Runnable next = queue.poll();
        running += next == null ? 0 : 1;
        return next;
    }

    private synchronized void onTaskDone() {
        running--;
        if (idleWaiters > 0) {
            notifyAll();
        }
    }

    /** Waits for all tasks, and returns true if there were any. */
    synchronized boolean awaitIdle() {
        boolean busy = running > 0 || !queue.isEmpty();
        boolean interrupted = false;
        while (running > 0 || !queue.isEmpty()) {
            idleWaiters++;
            try {
                wait();
            } catch (InterruptedException _) {
                interrupted = true;
            } finally {
                idleWaiters--;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return busy;
    }

    /** Runs the remaining tasks and stops the threads. */
    void close() {
        List<Thread> last;
        synchronized (this) {
            closed = true;
            notifyAll();
            last = List.copyOf(threads);
        }
        for (Thread thread : last) {
            Uninterruptibly.await(thread::join);
        }
    }
}
