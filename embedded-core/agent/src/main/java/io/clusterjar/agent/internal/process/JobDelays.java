package io.clusterjar.agent.internal.process;

import io.clusterjar.internal.simulation.app.AppInstances;

/**
 * Makes background jobs meet the test's requests. Both last a few milliseconds, so they would rarely overlap by chance.
 *
 * <p>A job is what a thread of an instance does after a timer. If the test's next requests are near, the timer fires
 * late, or the thread is held after one of its calls. If the job is due just after the requests, the test's pause ends
 * late instead. Nothing is delayed during a request, or unless the test sends rounds of requests.
 *
 * <p>Choices are hashes, as in {@link Scheduler}. Used only by the thread that has control.
 */
public final class JobDelays {
    /** A job loses at most this part of its pause, so that it still renews a lease in time. */
    private static final int JOB_DELAY_DIVISOR = 5;

    private static final long MAX_JOB_DELAY_NS = 500_000_000;

    /** The part of a job's delay that can lie between two calls. It is G1's default target for a pause. */
    private static final long MAX_HOLD_NS = 200_000_000;

    private static final int TEST_DELAY_DIVISOR = 20;
    private static final long MAX_TEST_DELAY_NS = 50_000_000;

    /** The shortest lead of one side over the other. A lead is this, doubled up to six times. */
    private static final long MIN_LEAD_NS = 100_000;

    private static final int LEAD_STEPS = 7;

    /** Whole requests must fit into a hold. */
    private static final int HOLD_LEAD_FACTOR = 4;

    /** The calls that a job is assumed to make before its first run has shown more. */
    private static final int MIN_CALLS = 3;

    private final Scheduler scheduler;
    private final SimProcess test;
    private final AppInstances instances;

    /** One run of a job. After its call number {@code heldCall}, if any, it waits until {@code resumeNs}. */
    static final class JobRun {
        final long startNs;
        final long heldCall;
        final long resumeNs;
        long calls;

        JobRun(long startNs, long heldCall, long resumeNs) {
            this.startNs = startNs;
            this.heldCall = heldCall;
            this.resumeNs = resumeNs;
        }
    }

    public JobDelays(SimProcess test, AppInstances instances) {
        this.scheduler = test.scheduler();
        this.test = test;
        this.instances = instances;
    }

    boolean isOfTest(Task task) {
        return task.process() == test;
    }

    long requests() {
        return instances.coverage().startedRequests();
    }

    /** Plans the run of a job whose timer is due now. */
    JobRun plan(Task task, long pauseNs, long lastCalls) {
        long nowNs = scheduler.nowNs();
        long latestNs = nowNs + Math.min(pauseNs / JOB_DELAY_DIVISOR, MAX_JOB_DELAY_NS);
        long requestNs = Task.NEVER;
        for (Task sender : test.tasks()) {
            requestNs = Math.min(requestNs, sender.timer().nextRequestNs(requests()));
        }
        if (requestNs > latestNs
                || instances.coverage().hasOpenRequests()
                || !instances.isServing(task.process().name())) {
            return new JobRun(nowNs, 0, 0);
        }
        long heldCall = choose(task, 0, Math.max(MIN_CALLS, lastCalls) + 1);
        long resumeNs = Math.min(latestNs, requestNs + leadNs(task) * (heldCall == 0 ? 1 : HOLD_LEAD_FACTOR));
        return new JobRun(heldCall == 0 ? resumeNs : Math.max(nowNs, resumeNs - MAX_HOLD_NS), heldCall, resumeNs);
    }

    /** Returns the time by which a pause of the test, which is due now, ends late. */
    long delayOfTestNs(Task task, long pauseNs) {
        long jobNs = Task.NEVER;
        for (SimProcess process : scheduler.processes()) {
            for (Task other : process.tasks()) {
                jobNs = Math.min(jobNs, other.timer().nextJobNs());
            }
        }
        long limitNs = Math.min(pauseNs / TEST_DELAY_DIVISOR, MAX_TEST_DELAY_NS);
        long distanceNs = jobNs - scheduler.nowNs();
        return distanceNs > limitNs ? 0 : Math.min(limitNs, distanceNs + leadNs(task));
    }

    private long leadNs(Task task) {
        return MIN_LEAD_NS << choose(task, 1, LEAD_STEPS);
    }

    private long choose(Task task, int purpose, long bound) {
        long instant = Scheduler.mix(scheduler.run().seed(), scheduler.nowNs());
        return Math.floorMod(Scheduler.mix(Scheduler.mix(instant, task.key()), purpose), bound);
    }
}
