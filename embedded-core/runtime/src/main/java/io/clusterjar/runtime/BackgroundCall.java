package io.clusterjar.runtime;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A test's blocking call on a thread of its own. An advance moves the clock only while the call is blocked.
 * Thread-safe.
 *
 * <p>A thread that has been woken appears to wait until the operating system runs it. Its state is therefore conclusive
 * only while a {@linkplain ClientTimers timer} that it has scheduled is pending. Any other wait must last for a grace
 * period.
 */
public final class BackgroundCall<T extends @Nullable Object> {
    private static final long GRACE_NS = 50_000_000;
    /** The grace period after the end of the call's last timer, which has almost certainly woken the thread. */
    private static final long GRACE_AFTER_TIMER_NS = 2_000_000_000;

    private record Outcome<T extends @Nullable Object>(
            @Nullable T value, @Nullable Throwable failure) {}

    private static final class CallThread extends Thread {
        private final BackgroundCall<?> call;

        CallThread(BackgroundCall<?> call, Runnable body, String name) {
            super(body, name);
            this.call = call;
            setDaemon(true);
        }
    }

    final Thread thread;
    final Duration timeout;

    private final CompletableFuture<Outcome<T>> outcome = new CompletableFuture<>();
    private final AtomicInteger pendingTimers = new AtomicInteger();
    private final AtomicInteger progress = new AtomicInteger();
    private volatile long graceEndNs = System.nanoTime() + GRACE_NS;
    private long seenEvents;

    BackgroundCall(Callable<T> body, Duration timeout, String threadName) {
        this.timeout = timeout;
        this.thread = new CallThread(this, () -> run(body), threadName);
    }

    /** Returns the call that the current thread runs, if any. */
    static @Nullable BackgroundCall<?> current() {
        return Thread.currentThread() instanceof CallThread own ? own.call : null;
    }

    private void run(Callable<T> body) {
        try {
            outcome.complete(new Outcome<>(body.call(), null));
        } catch (Throwable e) {
            outcome.complete(new Outcome<>(null, e));
        }
    }

    /** Returns true if the call has returned, thrown or been cancelled. */
    public boolean isDone() {
        return outcome.isDone();
    }

    /** Returns the result of a call that is done, or throws its exception unchanged, even a checked one. */
    @SuppressWarnings("NullAway") // the value is null only if T is nullable
    public T result() {
        Outcome<T> ended = outcome.join();
        if (ended.failure != null) {
            BackgroundCall.<RuntimeException>throwUnchecked(ended.failure);
        }
        return ended.value;
    }

    @SuppressWarnings("unchecked")
    private static <E extends Throwable> void throwUnchecked(Throwable failure) throws E {
        throw (E) failure;
    }

    /** Interrupts the call unless it is done. Returns an exception with the call's stack at this moment. */
    public CancellationException cancel(String reason) {
        CancellationException cancelled = new CancellationException("The call was interrupted because " + reason);
        cancelled.setStackTrace(thread.getStackTrace());
        if (outcome.complete(new Outcome<>(null, cancelled))) {
            thread.interrupt();
        }
        return cancelled;
    }

    void onTimerChange(int difference) {
        extendGrace(GRACE_AFTER_TIMER_NS);
        pendingTimers.addAndGet(difference);
        progress.incrementAndGet();
    }

    /** Restarts the grace period if the count of events has changed, because a node may have sent a reply. */
    synchronized void onActivity(long events) {
        if (events != seenEvents) {
            seenEvents = events;
            extendGrace(GRACE_NS);
        }
    }

    private synchronized void extendGrace(long durationNs) {
        long endNs = System.nanoTime() + durationNs;
        if (endNs - graceEndNs > 0) {
            graceEndNs = endNs;
        }
    }

    /** Returns a counter that changes when the call is seen to run. */
    int progress() {
        return progress.get();
    }

    /** Returns true if the call is done, or waits for something other than the end of a sleep. */
    boolean isBlocked() {
        if (isDone()) {
            return true;
        }
        if (!isWaiting()) {
            progress.incrementAndGet();
            extendGrace(GRACE_NS);
            return false;
        }
        return pendingTimers.get() > 0 || System.nanoTime() - graceEndNs >= 0;
    }

    private boolean isWaiting() {
        StackTraceElement[] stack = thread.getStackTrace();
        if (stack.length == 0 || !stack[0].isNativeMethod()) {
            return false;
        }
        String type = stack[0].getClassName();
        String method = stack[0].getMethodName();
        if (type.startsWith("sun.nio.ch.")) { // a thread in a system call is RUNNABLE
            return method.startsWith("poll") || method.startsWith("wait") || type.endsWith(".SocketDispatcher");
        }
        return method.equals("park") || (type.equals("java.lang.Object") && method.startsWith("wait"));
    }
}
