package io.clusterjar.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs independent tasks in parallel on temporary threads. */
public final class Crew {
    private static final int MAX_THREADS = 256;

    private Crew() {}

    /**
     * Runs tasks from {@code next} on {@code threads} threads, including the caller's, and waits for them.
     *
     * @param next supplies the next task, or null at the end; called by one thread at a time
     */
    public static void work(String name, int threads, Supplier<@Nullable Runnable> next) {
        if (threads < 1 || threads > MAX_THREADS) {
            throw new IllegalArgumentException("threads=" + threads + " must be between 1 and " + MAX_THREADS);
        }
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        Object turn = new Object();
        Runnable member = () -> {
            while (failure.get() == null) {
                Runnable piece;
                synchronized (turn) {
                    piece = next.get();
                }
                if (piece == null) {
                    return;
                }
                try {
                    piece.run();
                } catch (RuntimeException | Error e) {
                    failure.compareAndSet(null, e);
                }
            }
        };
        List<Thread> helpers = new ArrayList<>();
        for (int i = 1; i < threads; i++) {
            Thread helper = new Thread(member, name + "-" + i);
            helper.setDaemon(true);
            helper.start();
            helpers.add(helper);
        }
        member.run();
        for (Thread helper : helpers) {
            Uninterrupted.until(helper::join);
        }
        Calls.rethrow(failure.get());
    }
}
