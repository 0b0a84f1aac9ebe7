package io.clusterjar.control.http;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The bounded pool of request threads. Blocking channels have no timeouts, so this class drops a stalled client: it
 * interrupts the thread that is blocked on the client's socket, which closes the socket. A thread is interrupted only
 * between {@link #beginIo} and {@link #endIo}, or by {@link #stop}.
 */
final class Workers implements Executor {
    /** Replaces the I/O timeout while no thread is free, so that stalled clients cannot starve others. */
    static final Duration BUSY_IO_TIMEOUT = Duration.ofMillis(250);

    private static final long HANDOVER_POLL_MS = 20;
    private static final long IDLE_THREAD_SECONDS = 30;

    private final ThreadPoolExecutor pool;

    // Both are guarded by this.
    private final Map<Thread, Long> ioStartNanos = new HashMap<>();
    private final List<Thread> threads = new ArrayList<>();

    Workers(int maxThreads) {
        pool = new ThreadPoolExecutor(
                0,
                maxThreads,
                IDLE_THREAD_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                this::newThread,
                (task, _) -> awaitFreeThread(task));
    }

    /** Runs one exchange, which starts by reading the request. Blocks the acceptor while no thread is free. */
    @Override
    public void execute(Runnable exchange) {
        pool.execute(() -> {
            beginIo();
            try {
                exchange.run();
            } finally {
                stopTimeout();
            }
        });
    }

    /** Starts the timeout of the current thread, unless it is running. */
    synchronized void beginIo() {
        ioStartNanos.putIfAbsent(Thread.currentThread(), System.nanoTime());
    }

    /** Stops the timeout of the current thread, and throws if it has expired or the server is closing. */
    void endIo() throws IOException {
        stopTimeout();
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("The client is too slow, or the server is closing");
        }
    }

    /** Drops the clients that have blocked a thread for longer than {@code timeout}. */
    synchronized void dropStalled(Duration timeout) {
        long nowNanos = System.nanoTime();
        ioStartNanos.forEach((thread, startNanos) -> {
            if (nowNanos - startNanos > timeout.toNanos()) {
                thread.interrupt();
            }
        });
    }

    /** Interrupts all exchanges, refuses new ones, and returns the threads to wait for. */
    List<Thread> stop() {
        pool.shutdownNow();
        synchronized (this) {
            return List.copyOf(threads);
        }
    }

    private synchronized void stopTimeout() {
        ioStartNanos.remove(Thread.currentThread());
    }

    private synchronized Thread newThread(Runnable task) {
        threads.removeIf(thread -> thread.getState() == Thread.State.TERMINATED);
        Thread thread = new Thread(task, "clusterjar-control-request");
        thread.setDaemon(true);
        threads.add(thread);
        return thread;
    }

    private void awaitFreeThread(Runnable task) {
        try {
            while (!pool.isShutdown()) {
                dropStalled(BUSY_IO_TIMEOUT);
                if (pool.getQueue().offer(task, HANDOVER_POLL_MS, TimeUnit.MILLISECONDS)) {
                    return;
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        throw new RejectedExecutionException("The server is closing");
    }
}
