package io.clusterjar.agent.internal.process;

import io.clusterjar.engine.port.time.Timers;
import org.jspecify.annotations.Nullable;

/** The timeout of a task's current wait, with the delays of {@link JobDelays}. Used only by the thread that has control. */
final class TaskTimer {
    /** A longer wait is taken as idleness, and not as a call. */
    private static final long MAX_CALL_NS = 50_000_000;

    /** The number of consecutive pauses with requests after which a thread of the test is expected to send more. */
    private static final int MIN_ROUNDS = 2;

    private final Task task;
    private Timers.@Nullable Timer timer;
    private Wait wait = Wait.SIGNAL;
    private long startNs;
    private long dueNs;
    private JobDelays.@Nullable JobRun job;
    private int rounds;
    private long requestsAtLastTimeout;
    private long lastPauseNs;

    TaskTimer(Task task) {
        this.task = task;
    }

    boolean isSet() {
        return timer != null;
    }

    void onWaitStarted(Wait kind, long untilNs) {
        wait = kind;
        startNs = scheduler().nowNs();
        dueNs = untilNs;
        timer = untilNs == Task.NEVER ? null : scheduler().schedule(untilNs, this::onDue);
    }

    private void onDue() {
        JobDelays delays = scheduler().jobDelays();
        long lateNs = 0;
        if (delays != null && wait.isPause()) {
            long pauseNs = dueNs - startNs;
            if (delays.isOfTest(task)) {
                lateNs = nextRequestNs(delays.requests()) == Task.NEVER ? 0 : delays.delayOfTestNs(task, pauseNs);
                lastPauseNs = pauseNs;
            } else {
                job = delays.plan(task, pauseNs, job == null ? 0 : job.calls);
                lateNs = job.startNs - scheduler().nowNs();
            }
        }
        if (lateNs > 0) {
            dueNs = scheduler().deadlineNs(lateNs);
            timer = scheduler().schedule(dueNs, () -> task.endWait(Task.Wake.TIMEOUT));
        } else {
            task.endWait(Task.Wake.TIMEOUT);
        }
    }

    void onWaitEnded(Task.Wake reason) {
        Timers.cancel(timer);
        timer = null;
        JobDelays delays = scheduler().jobDelays();
        if (delays == null || !wait.isPause()) {
            return;
        }
        if (reason == Task.Wake.TIMEOUT) {
            rounds = delays.requests() > requestsAtLastTimeout ? Math.min(rounds + 1, MIN_ROUNDS) : 0;
            requestsAtLastTimeout = delays.requests();
        } else { // A scheduler can pass its job to a pool.
            Task waker = Task.running();
            JobDelays.JobRun passed = waker != null && waker.process() == task.process() ? waker.timer().job : null;
            if (passed != null && passed.startNs == scheduler().nowNs()) {
                job = passed;
            }
        }
    }

    /** Holds the task if its wait was the call that its job's plan has chosen. Returns the reason unchanged. */
    Task.Wake holdAfter(Task.Wake reason) {
        JobDelays.JobRun current = job;
        if (current != null && reason == Task.Wake.SIGNAL && wait.canAwaitReply()) {
            long nowNs = scheduler().nowNs();
            boolean wasCall = startNs >= current.startNs && nowNs > startNs && nowNs - startNs < MAX_CALL_NS;
            if (wasCall && ++current.calls == current.heldCall && current.resumeNs > nowNs) {
                task.yieldUntil(current.resumeNs);
            }
        }
        return reason;
    }

    /** Returns the end of this pause if requests are likely to follow it. A much longer pause precedes a check. */
    long nextRequestNs(long requests) {
        boolean sends = rounds == MIN_ROUNDS && requests > requestsAtLastTimeout && (dueNs - startNs) / 2 < lastPauseNs;
        return sends && isPausing() ? dueNs : Task.NEVER;
    }

    /** Returns the end of this pause if calls have followed the previous one. */
    long nextJobNs() {
        return job != null && job.calls > 0 && isPausing() ? dueNs : Task.NEVER;
    }

    private boolean isPausing() {
        return isSet() && wait.isPause();
    }

    private Scheduler scheduler() {
        return task.process().scheduler();
    }
}
