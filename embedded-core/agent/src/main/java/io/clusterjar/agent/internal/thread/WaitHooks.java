package io.clusterjar.agent.internal.thread;

import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.agent.internal.process.TaskExit;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Replaces {@code sleep}, {@code join}, {@code yield} and the wait for a collected object. */
public final class WaitHooks {
    private static final int NANOS_PER_MILLI = 1_000_000;

    private WaitHooks() {}

    public static void sleep(long millis) throws InterruptedException {
        sleep(millis, 0);
    }

    public static void sleep(Duration duration) throws InterruptedException {
        if (!duration.isNegative()) {
            sleep(TimeUnit.MILLISECONDS.convert(duration), duration.toNanosPart() % NANOS_PER_MILLI);
        }
    }

    public static void sleep(long millis, int nanos) throws InterruptedException {
        Task task = Task.current();
        if (task == null) {
            TaskExit.throwIfAbandoned();
            Thread.sleep(millis, nanos);
            return;
        }
        long untilNs = deadlineNs(task, millis, nanos);
        if (millis == 0 && nanos == 0) {
            task.pacing().letTimePass();
        } else {
            task.sleep(untilNs);
        }
        if (Thread.interrupted()) {
            throw new InterruptedException("sleep interrupted");
        }
    }

    /** Returns false outside a simulation, where the JDK's method runs. */
    public static boolean join(Thread thread, long millis) throws InterruptedException {
        boolean simulated = isSimulated();
        if (simulated) {
            joinPrecisely(thread, millis, 0);
        }
        return simulated;
    }

    public static boolean join(Thread thread, Duration duration) throws InterruptedException {
        if (thread.getState() == Thread.State.NEW) {
            throw new IllegalThreadStateException("Thread not started");
        }
        if (!duration.isNegative() && !duration.isZero()) {
            joinPrecisely(thread, TimeUnit.MILLISECONDS.convert(duration), duration.toNanosPart() % NANOS_PER_MILLI);
        }
        return !ThreadHooks.isAlive(thread);
    }

    public static void joinPrecisely(Thread thread, long millis, int nanos) throws InterruptedException {
        Task task = Task.current();
        if (task == null) {
            thread.join(millis, nanos);
            return;
        }
        long untilNs = timeoutNs(task, millis, nanos);
        if (!ThreadHooks.isAlive(thread)) {
            return;
        }
        Task target = Task.of(thread);
        if (target == null || !target.isControlledByCaller()) {
            throw task.fail("waits for thread " + thread.getName() + ForeignThreads.ADVICE);
        }
        if (task.awaitEnd(target, untilNs) == Task.Wake.INTERRUPT) {
            Thread.interrupted();
            throw new InterruptedException();
        }
    }

    public static boolean isSimulated() {
        return Task.current() != null;
    }

    public static @Nullable Object awaitReference(Object queue) throws InterruptedException {
        return awaitReference(queue, 0);
    }

    /** Replaces {@code ReferenceQueue.remove}. It never returns a reference, because the collector is not simulated. */
    public static @Nullable Object awaitReference(Object queue, long millis) throws InterruptedException {
        sleep(millis == 0 ? Long.MAX_VALUE : millis);
        return null;
    }

    public static void letOthersRun() {
        Task task = Task.current();
        if (task == null) {
            Thread.onSpinWait();
        } else {
            task.pacing().letTimePass();
        }
    }

    /** Like {@link #deadlineNs}, but zero means no timeout. */
    static long timeoutNs(Task task, long millis, int nanos) {
        return millis == 0 && nanos == 0 ? Task.NEVER : deadlineNs(task, millis, nanos);
    }

    private static long deadlineNs(Task task, long millis, int nanos) {
        if (millis < 0) {
            throw new IllegalArgumentException("timeout value is negative");
        }
        if (nanos < 0 || nanos >= NANOS_PER_MILLI) {
            throw new IllegalArgumentException("nanosecond timeout value out of range");
        }
        long delayNs = TimeUnit.MILLISECONDS.toNanos(millis) + nanos;
        return delayNs < 0 ? Task.NEVER : task.process().scheduler().deadlineNs(delayNs);
    }
}
