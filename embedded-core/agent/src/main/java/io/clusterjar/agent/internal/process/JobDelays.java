package io.clusterjar.agent.internal.process;

import io.clusterjar.frameworks.FrameworkDefaults;
import io.clusterjar.internal.simulation.app.AppCall;
import io.clusterjar.internal.simulation.app.AppInstances;
import io.clusterjar.internal.simulation.app.RecentCalls;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Makes background jobs meet the test's requests. Both last a few milliseconds, so they would rarely overlap by chance.
 *
 * <p>A job is what a thread of an instance does after a timer. If the test's next requests are near, the timer fires
 * late, or the thread is held after one of its calls. Nothing is delayed during a request, or unless the test sends
 * rounds of requests. A race needs a call of one side between two calls of the other, so earlier runs of the job and
 * earlier requests must have made that many.
 *
 * <p>Choices are hashes, as in {@link Scheduler}. Used only by the thread that has control.
 */
public final class JobDelays {
    /** A job loses at most this part of its pause, so that it still renews a lease in time. */
    private static final int JOB_DELAY_DIVISOR = 5;

    private static final long MAX_JOB_DELAY_NS = 500_000_000;

    /** The part of a job's delay that can lie between two calls. It is G1's default target for a pause. */
    private static final long MAX_HOLD_NS = 200_000_000;

    /** The shortest lead of one side over the other. A lead is this, doubled up to six times. */
    private static final long MIN_LEAD_NS = 100_000;

    private static final int LEAD_STEPS = 7;

    /** Whole requests must fit into a hold. */
    private static final int HOLD_LEAD_FACTOR = 4;

    /** The calls that are still expected of a job that has made as many before, although its last run made fewer. */
    private static final int MIN_CALLS = 3;

    private final Scheduler scheduler;
    private final SimProcess test;
    private final AppInstances instances;

    /** The most calls of one run, by instance and thread pool. Any thread of a pool can get the next run. */
    private final Map<String, Long> mostCalls = new HashMap<>();

    private final Map<String, List<JobRun>> runs = new HashMap<>();

    /** Requests before the test's first pause can be its set-up, and do not predict the rounds. */
    private boolean testHasPaused;

    private JobDelays(SimProcess test, AppInstances instances) {
        this.scheduler = test.scheduler();
        this.test = test;
        this.instances = instances;
    }

    /**
     * Enables the delays in a run, unless the setting turns them off.
     *
     * @throws IllegalArgumentException if the setting is invalid
     */
    public static void install(SimProcess test, AppInstances instances) {
        String value = FrameworkDefaults.setting(RecentCalls.DELAY_PROPERTY, null)
                .orElse("true")
                .strip();
        if (value.equalsIgnoreCase("true")) {
            JobDelays delays = new JobDelays(test, instances);
            test.scheduler().setJobDelays(delays);
            instances.calls().setListener(delays::onCall);
        } else if (value.equalsIgnoreCase("false")) {
            instances.calls().recent().onDelaysDisabled();
        } else {
            throw new IllegalArgumentException(
                    RecentCalls.DELAY_PROPERTY + "=" + value + " is not one of [true, false]");
        }
    }

    /** Counts a call of an instance for the jobs or the requests that may have caused it. */
    private void onCall(AppCall call) {
        boolean inRequest = instances.coverage().hasOpenRequests();
        boolean ofJob = false;
        for (JobRun job : runsOf(call.client())) {
            if (job.countCall(call, scheduler.nowNs(), inRequest)) {
                mostCalls.merge(job.pool, job.calls(), Math::max);
                ofJob = true;
            }
        }
        if (inRequest && !ofJob && testHasPaused) {
            instances.coverage().onCallOfRequest();
        }
    }

    /** Returns the runs of an instance that can still make a call. */
    private List<JobRun> runsOf(String instance) {
        List<JobRun> current = runs.computeIfAbsent(instance, _ -> new ArrayList<>());
        current.removeIf(job -> job.isOver(scheduler.nowNs()));
        return current;
    }

    void onTestPaused() {
        testHasPaused = true;
    }

    RecentCalls.Delay report(Task task, RecentCalls.DelayKind kind) {
        return instances.calls().recent().startDelay(task.process().name(), task.label(), kind);
    }

    boolean isOfTest(Task task) {
        return task.process() == test;
    }

    long requests() {
        return instances.coverage().startedRequests();
    }

    /** Plans the run of a job whose timer is due now. */
    JobRun plan(Task task, long pauseNs, @Nullable JobRun previous) {
        JobRun job = chooseRun(task, pauseNs, previous == null ? 0 : previous.waits());
        List<JobRun> current = runsOf(task.process().name());
        if (previous != null && previous.waits() == 0 && previous.calls() == 0) {
            current.remove(previous); // A thread that polls would fill the list.
        }
        current.add(job);
        return job;
    }

    private JobRun chooseRun(Task task, long pauseNs, long lastWaits) {
        long nowNs = scheduler.nowNs();
        long latestNs = nowNs + Math.min(pauseNs / JOB_DELAY_DIVISOR, MAX_JOB_DELAY_NS);
        long requestNs = Task.NEVER;
        for (Task sender : test.tasks()) {
            requestNs = Math.min(requestNs, sender.timer().nextRequestNs(requests()));
        }
        String pool = poolOf(task);
        long calls = mostCalls.getOrDefault(pool, 0L);
        boolean fitsInRequest = calls > 0 && instances.coverage().hasSeenSeveralCalls();
        if ((calls < 2 && !fitsInRequest)
                || requestNs > latestNs
                || instances.coverage().hasOpenRequests()
                || !instances.isServing(task.process().name())) {
            return new JobRun(pool, nowNs, 0, 0);
        }
        long gaps = calls < 2 ? 0 : Math.max(Math.min(calls, MIN_CALLS), lastWaits) - 1;
        // Choice 0 is a late start without a hold. An asynchronous job has no wait at which it could be held.
        long first = fitsInRequest || lastWaits == 0 ? 0 : 1;
        long heldCall = first + choose(task, 0, gaps + 1 - first);
        long resumeNs = Math.min(latestNs, requestNs + leadNs(task) * (heldCall == 0 ? 1 : HOLD_LEAD_FACTOR));
        return new JobRun(pool, heldCall == 0 ? resumeNs : Math.max(nowNs, resumeNs - MAX_HOLD_NS), heldCall, resumeNs);
    }

    /** Returns the names of the instance and the thread, without the thread's number. */
    private static String poolOf(Task task) {
        String name = task.name();
        int end = name.length();
        while (end > 0 && Character.isDigit(name.charAt(end - 1))) {
            end--;
        }
        return task.process().name() + " " + name.substring(0, end);
    }

    private long leadNs(Task task) {
        return MIN_LEAD_NS << choose(task, 1, LEAD_STEPS);
    }

    private long choose(Task task, int purpose, long bound) {
        long instant = Scheduler.mix(scheduler.run().seed(), scheduler.nowNs());
        return Math.floorMod(Scheduler.mix(Scheduler.mix(instant, task.key()), purpose), bound);
    }
}
