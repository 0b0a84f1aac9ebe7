package io.clusterjar.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs independent tasks in parallel on temporary threads. */
public final class ParallelRunner {
    private static final int MAX_THREADS = 256;

    private ParallelRunner() {}

    /**
     * Runs tasks from {@code next} on {@code threads} threads, including the caller's, and waits for them.
     *
     * @param next supplies the next task, or null at the end; called by one thread at a time
     */
    public static void run(String name, int threads, Supplier<@Nullable Runnable> next) {
        if (threads < 1 || threads > MAX_THREADS) {
            throw new IllegalArgumentException("threads=" + threads + " must be between 1 and " + MAX_THREADS);
        }
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        Object lock = new Object();
        Runnable worker = () -> {
            while (failure.get() == null) {
                Runnable task;
                synchronized (lock) {
                    task = next.get();
                }
                if (task == null) {
                    return;
                }
                try {
                    task.run();
                } catch (RuntimeException | Error e) {
                    failure.compareAndSet(null, e);
                }
            }
        };
        List<Thread> started = new ArrayList<>();
        for (int i = 1; i < threads; i++) {
            Thread thread = new Thread(worker, name + "-" + i);
            thread.setDaemon(true);
            thread.start();
            started.add(thread);
        }
        worker.run();
        for (Thread thread : started) {
            Uninterruptibly.await(thread::join);
        }
        Callables.rethrow(failure.get());
    }
}
