package io.clusterjar.runtime;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The timers, event loops and blocking calls of the real clients that follow a runtime's clock. Thread-safe. */
public final class PacedClients {
    /** Each call has a thread. */
    static final int MAX_CALLS = 1000;
    /** How long closing waits for calls and timer tasks that ignore an interrupt. */
    private static final long MAX_JOIN_NS = 5_000_000_000L;

    final Set<ScheduledExecutorService> executors = new CopyOnWriteArraySet<>();
    final List<BackgroundCall<?>> calls = new CopyOnWriteArrayList<>();

    private final ClientTimers timers;
    private final String threadPrefix;
    private boolean closed;

    PacedClients(ClusterTime time, String runtimeName) {
        threadPrefix = "clusterjar-" + runtimeName;
        timers = new ClientTimers(time, threadPrefix + "-client-timer");
    }

    public ClientTimers timers() {
        return timers;
    }

    /** Makes advances wait until a single-threaded executor has run its tasks. This ends when it is shut down. */
    public void addExecutor(ScheduledExecutorService executor) {
        if (executors.add(executor)) {
            executors.removeIf(ScheduledExecutorService::isShutdown);
        }
    }

    /**
     * Starts a call on a new thread.
     *
     * @param timeout the real time for which an advance waits until the call blocks
     */
    public synchronized <T extends @Nullable Object> BackgroundCall<T> start(Callable<T> body, Duration timeout) {
        if (closed) {
            throw new RuntimeClosedException("The deployment is closed");
        }
        calls.removeIf(call -> !call.thread.isAlive());
        if (calls.size() >= MAX_CALLS) {
            throw new IllegalStateException("Cannot start more than " + MAX_CALLS + " calls in the background");
        }
        BackgroundCall<T> call = new BackgroundCall<>(body, timeout, threadPrefix + "-call");
        call.thread.start();
        calls.add(call);
        return call;
    }

    /** Interrupts all calls that are not done. */
    public void cancelCalls(String reason) {
        for (BackgroundCall<?> call : calls) {
            if (!call.isDone()) {
                call.cancel(reason);
            }
        }
    }

    /** Returns true if an advance has nothing to wait for. */
    boolean isEmpty() {
        return executors.isEmpty()
                && timers.nextNs() == TimerHeap.NONE
                && calls.stream().allMatch(BackgroundCall::isDone);
    }

    void close() {
        synchronized (this) {
            closed = true;
        }
        cancelCalls("the deployment was closed");
        long endNs = System.nanoTime() + MAX_JOIN_NS;
        join(timers.close(), endNs);
        calls.forEach(call -> join(call.thread, endNs));
    }

    private static void join(@Nullable Thread thread, long endNs) {
        if (thread != null && !thread.equals(Thread.currentThread())) {
            Uninterruptibly.await(() -> TimeUnit.NANOSECONDS.timedJoin(thread, endNs - System.nanoTime()));
        }
    }
}
