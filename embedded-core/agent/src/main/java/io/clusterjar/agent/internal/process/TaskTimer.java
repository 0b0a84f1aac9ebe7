package io.clusterjar.agent.internal.process;

import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.internal.simulation.app.RecentCalls;
import org.jspecify.annotations.Nullable;

/** The timeout of a task's current wait, with the delays of {@link JobDelays}. Used only by the thread that has control. */
final class TaskTimer {
    /** The number of consecutive pauses with requests after which a thread of the test is expected to send more. */
    private static final int MIN_ROUNDS = 2;

    private final Task task;
    private Timers.@Nullable Timer timer;
    private Wait wait = Wait.SIGNAL;
    private long startNs;
    private long dueNs;
    private @Nullable JobRun job;
    private RecentCalls.@Nullable Delay delay;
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
        if (delays != null && wait.isPause()) {
            long pauseNs = dueNs - startNs;
            if (delays.isOfTest(task)) {
                delays.onTestPaused();
                lastPauseNs = pauseNs;
            } else {
                job = delays.plan(task, pauseNs, job);
                if (job.startNs > scheduler().nowNs()) {
                    dueNs = job.startNs;
                    timer = scheduler().schedule(dueNs, () -> task.endWait(Task.Wake.TIMEOUT));
                    delay = delays.report(task, RecentCalls.DelayKind.LATE_START);
                    return;
                }
            }
        }
        task.endWait(Task.Wake.TIMEOUT);
    }

    void onWaitEnded(Task.Wake reason) {
        Timers.cancel(timer);
        timer = null;
        if (delay != null) {
            delay.end();
            delay = null;
        }
        JobDelays delays = scheduler().jobDelays();
        if (delays == null || !wait.isPause()) {
            return;
        }
        if (reason == Task.Wake.TIMEOUT) {
            rounds = delays.requests() > requestsAtLastTimeout ? Math.min(rounds + 1, MIN_ROUNDS) : 0;
            requestsAtLastTimeout = delays.requests();
        } else { // A scheduler can pass its job to a pool.
            Task waker = Task.running();
            JobRun passed = waker != null && waker.process() == task.process() ? waker.timer().job : null;
            if (passed != null && passed.startNs == scheduler().nowNs()) {
                job = passed;
            }
        }
    }

    /** Holds the task if its wait was the call that its job's plan has chosen. Returns the reason unchanged. */
    Task.Wake holdAfter(Task.Wake reason) {
        JobDelays delays = scheduler().jobDelays();
        JobRun current = job;
        if (delays != null
                && current != null
                && reason == Task.Wake.SIGNAL
                && wait.canAwaitReply()
                && current.countWait(startNs, scheduler().nowNs())) {
            delay = delays.report(task, RecentCalls.DelayKind.HOLD);
            task.yieldUntil(current.resumeNs);
        }
        return reason;
    }

    /** Returns the end of this pause if requests are likely to follow it. A much longer pause precedes a check. */
    long nextRequestNs(long requests) {
        boolean sends = rounds == MIN_ROUNDS && requests > requestsAtLastTimeout && (dueNs - startNs) / 2 < lastPauseNs;
        return sends && isPausing() ? dueNs : Task.NEVER;
    }

    private boolean isPausing() {
        return isSet() && wait.isPause();
    }

    private Scheduler scheduler() {
        return task.process().scheduler();
    }
}
