package io.clusterjar.runtime;

import io.clusterjar.engine.port.time.TimeLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The timers of real clients, which expire in base time. Their tasks run on one thread, which starts with the first
 * timer. During an advance, a timer expires only when the {@link ClientPacer} releases it. Thread-safe.
 */
public final class ClientTimers {
    /** Lets time pass between the attempts of a client that retries without a delay. */
    private static final long MIN_DELAY_NS = 1_000_000;

    /** The action of a timer. Its methods must not throw. */
    public interface Task {
        /** Runs when the timer expires. */
        void expire();

        /** Runs instead of {@link #expire} if the runtime closes first. */
        void orphan(long remainingNs);
    }

    /** A scheduled task. */
    public final class Timer implements Comparable<Timer> {
        private final long atNs;
        private final long sequence;
        private final Task task;
        private final @Nullable BackgroundCall<?> caller;

        private Timer(long atNs, long sequence, Task task, @Nullable BackgroundCall<?> caller) {
            this.atNs = atNs;
            this.sequence = sequence;
            this.task = task;
            this.caller = caller;
        }

        /** Removes this timer if it is still pending. */
        public void cancel() {
            remove(this);
        }

        @Override
        public int compareTo(Timer other) {
            return atNs != other.atNs ? Long.compare(atNs, other.atNs) : Long.compare(sequence, other.sequence);
        }
    }

    private final ClusterTime time;
    private final String threadName;
    private final TreeSet<Timer> pending = new TreeSet<>();
    private volatile long activity;
    private volatile long nextNs = TimerHeap.NONE;
    private @Nullable Thread thread;
    private boolean advancing;
    private long releasedNs;
    private boolean runningTask;
    private boolean closed;

    ClientTimers(ClusterTime time, String threadName) {
        this.time = time;
        this.threadName = threadName;
    }

    /** Schedules a task, or returns null if the runtime is closed. */
    public synchronized @Nullable Timer schedule(long delayNs, Task task) {
        if (closed) {
            return null;
        }
        if (thread == null) {
            Thread created = new Thread(this::runTasks, threadName);
            created.setDaemon(true);
            created.start();
            thread = created;
        }
        long atNs = time.nowNs() + Math.clamp(delayNs, MIN_DELAY_NS, TimeLimits.MAX_TIME.toNanos());
        BackgroundCall<?> caller = BackgroundCall.current();
        Timer timer = new Timer(atNs, activity, task, caller);
        if (atNs < nextNs) {
            notifyAll();
        }
        pending.add(timer);
        onChange();
        if (caller != null) {
            caller.onTimerChange(1);
        }
        return timer;
    }

    private synchronized void remove(Timer timer) {
        if (pending.remove(timer)) {
            onChange();
            if (timer.caller != null) {
                timer.caller.onTimerChange(-1);
            }
        }
    }

    private synchronized void onChange() {
        activity++;
        nextNs = pending.isEmpty() ? TimerHeap.NONE : pending.first().atNs;
    }

    /** Returns a counter of the timers that were scheduled, cancelled or run. */
    long activity() {
        return activity;
    }

    /** Returns the earliest deadline, or {@link TimerHeap#NONE}. */
    long nextNs() {
        return nextNs;
    }

    /** Recomputes the real time until the next deadline. */
    synchronized void onClockChange(boolean isAdvancing) {
        advancing = isAdvancing;
        notifyAll();
    }

    /** Lets the timers up to {@code untilNs} expire, and waits briefly. Returns true once their tasks have run. */
    @SuppressWarnings("WaitNotInLoop") // the caller loops
    synchronized boolean release(long untilNs, long waitMs) throws InterruptedException {
        releasedNs = Math.max(releasedNs, untilNs);
        notifyAll();
        if (runningTask || nextNs <= untilNs) {
            wait(waitMs);
        }
        return !runningTask && nextNs > untilNs;
    }

    private void runTasks() {
        for (Timer timer = takeDue(); timer != null; timer = takeDue()) {
            timer.task.expire();
        }
    }

    /** Waits for a timer to expire. Returns null once the runtime is closed. */
    private synchronized @Nullable Timer takeDue() {
        runningTask = false;
        notifyAll();
        while (!closed) {
            if (nextNs <= (advancing ? releasedNs : time.nowNs())) {
                Timer timer = pending.first();
                remove(timer);
                runningTask = true;
                return timer;
            }
            try {
                TimeUnit.MILLISECONDS.timedWait(this, advancing ? Long.MAX_VALUE : time.realMsUntil(nextNs));
            } catch (InterruptedException _) {
                // Only close() ends this thread, and the loop checks for that.
            }
        }
        return null;
    }

    /** Orphans the pending timers. Returns the thread, which is about to end, or null if it never started. */
    @Nullable
    Thread close() {
        List<Timer> orphans;
        Thread started;
        synchronized (this) {
            closed = true;
            started = thread;
            orphans = new ArrayList<>(pending);
            orphans.forEach(this::remove);
            notifyAll();
        }
        long nowNs = time.nowNs();
        orphans.forEach(timer -> timer.task.orphan(Math.max(0, timer.atNs - nowNs)));
        return started;
    }
}
