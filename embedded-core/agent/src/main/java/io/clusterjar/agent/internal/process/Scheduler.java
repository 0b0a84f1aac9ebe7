package io.clusterjar.agent.internal.process;

import io.clusterjar.access.Handles;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.runtime.VirtualTimeRuntime;
import io.clusterjar.runtime.simthread.SimThreadStuckException;
import io.clusterjar.runtime.virtualnet.NetworkLoop;
import io.clusterjar.runtime.virtualnet.SkipPolicy;
import io.clusterjar.simulation.Run;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The processes of one run, and the choice of the thread that runs next. It closes with the run's deployment.
 *
 * <p>The event loop dispatches when a task becomes ready. The tasks then pass control directly to each other, and the
 * last one returns it to the loop.
 *
 * <p>Among the ready tasks, the one with the lowest hash of seed, task and virtual time runs first. The choice consumes
 * no random numbers, so an extra wake-up inside one JDK's {@code java.util.concurrent} does not affect later choices.
 */
public final class Scheduler {
    /**
     * The work after which code that never lets virtual time pass fails the run.
     *
     * @param loopIterations the iterations of loops in application code that one thread may run without blocking
     * @param switches the thread switches at one instant
     */
    public record Limits(int loopIterations, int switches) {}

    private static final Limits DEFAULT_LIMITS = new Limits(200_000_000, 500_000);

    private final Run run;
    private final VirtualTimeRuntime runtime;
    private final NetworkLoop loop;
    private final Handoff handoff;
    private final Monitors monitors = new Monitors();
    private final List<SimProcess> processes = new ArrayList<>();
    private final Map<String, Integer> incarnations = new HashMap<>();
    /** Includes the tasks that wait for a monitor or belong to a paused process. */
    private final List<Task> ready = new ArrayList<>();

    private final List<Runnable> closeActions = new ArrayList<>();
    private final Runnable dispatch = this::dispatch;
    private Limits limits = DEFAULT_LIMITS;
    private @Nullable JobDelays jobDelays;
    private long instantNs;
    private int switchesAtInstant;
    private boolean dispatching;
    /** True once the run has failed or ended. Tasks then run only to unwind. */
    private boolean halted;

    private boolean closing;

    private Scheduler(Run run) {
        this.run = run;
        this.runtime = VirtualTimeRuntime.of(
                Handles.deployment(run.deployment()).launcher().runtime());
        this.loop = runtime.threads().loop();
        this.handoff = new Handoff(this);
        runtime.threads().onStop(this::close);
    }

    /** Returns the scheduler of a run, creating it on first use. */
    public static Scheduler of(Run run) {
        return run.shared(Scheduler.class, () -> new Scheduler(run));
    }

    /** Returns true if any run in this JVM has a scheduler. Any thread may call this method. */
    public static boolean isActive() {
        return TaskLookup.isActive();
    }

    public Run run() {
        return run;
    }

    public VirtualTimeRuntime runtime() {
        return runtime;
    }

    /** Returns the base time. */
    public long nowNs() {
        return runtime.time().nowNs();
    }

    /** Returns the base time after a delay, or {@link Task#NEVER} if it is out of range. */
    public long deadlineNs(long delayNs) {
        long untilNs = nowNs() + Math.max(0, delayNs);
        return untilNs < 0 ? Task.NEVER : untilNs;
    }

    Limits limits() {
        return limits;
    }

    public void setLimits(Limits newLimits) {
        limits = newLimits;
    }

    @Nullable
    JobDelays jobDelays() {
        return jobDelays;
    }

    public void setJobDelays(JobDelays delays) {
        jobDelays = delays;
    }

    Handoff handoff() {
        return handoff;
    }

    public Monitors monitors() {
        return monitors;
    }

    // ---- processes

    /** Creates the next incarnation of the named process, without threads. */
    public SimProcess startProcess(String name) {
        SimProcess process = new SimProcess(this, name, incarnations.merge(name, 1, Integer::sum));
        processes.add(process);
        return process;
    }

    /** Returns the live processes in start order. */
    public List<SimProcess> processes() {
        return List.copyOf(processes);
    }

    void remove(SimProcess process) {
        processes.remove(process);
    }

    // ---- results

    /** Fails the run. No application code runs afterwards, except to unwind. */
    public void fail(Throwable failure) {
        if (!halted) {
            halted = true;
            runtime.threads().reportFailure("the application", failure);
        }
    }

    /** Adds an action that runs when the run ends, after all threads have ended. */
    public void onClose(Runnable action) {
        closeActions.add(action);
    }

    /** Returns false if a thread could not be stopped. It may still use the application's classes. */
    public boolean isClean() {
        return handoff.isClean();
    }

    private void close() {
        halted = true;
        closing = true;
        try {
            while (!processes.isEmpty()) {
                processes().forEach(SimProcess::kill);
                dispatch();
            }
            dispatch();
        } finally {
            handoff.close(ready);
            closeActions.forEach(Runnable::run);
        }
    }

    // ---- scheduling

    void add(Task task) {
        handoff.register(task);
        makeReady(task);
    }

    void makeReady(Task task) {
        ready.add(task);
        requestDispatch();
    }

    void requestDispatch() {
        if (!dispatching && !closing) {
            dispatching = true;
            loop.submit(loop, dispatch);
        }
    }

    Timers.Timer schedule(long untilNs, Runnable action) {
        return loop.schedule(untilNs - loop.skippedNs(), SkipPolicy.PREVENT, action);
    }

    private void dispatch() {
        dispatching = true;
        try {
            for (Task first = next(); first != null; first = next()) {
                handoff.runFrom(first);
            }
        } finally {
            dispatching = false;
        }
    }

    /** Removes and returns the task that runs next, or returns null if none can run. */
    @Nullable
    Task next() {
        while (true) {
            Task task = pick();
            if (task == null || !task.discardIfUnstarted()) {
                return task;
            }
        }
    }

    private @Nullable Task pick() {
        long nowNs = nowNs();
        long salt = mix(run.seed(), nowNs);
        int best = -1;
        long bestRank = 0;
        for (int i = 0; i < ready.size(); i++) {
            Task task = ready.get(i);
            long rank = mix(salt, task.key());
            if ((best < 0 || rank < bestRank) && (!halted || task.isKilled()) && task.canRun()) {
                best = i;
                bestRank = rank;
            }
        }
        if (best < 0) {
            return null;
        }
        Task task = ready.get(best);
        if (!task.isKilled()) {
            if (isLivelocked(nowNs)) {
                fail(new SimThreadStuckException(Stacks.describe(
                        task,
                        "is in a livelock: threads switched " + limits.switches()
                                + " times without virtual time passing")));
                return null;
            }
            runtime.trace().event(task.process().name(), task.name(), "runs", task.ordinal());
        }
        ready.set(best, ready.getLast());
        ready.removeLast();
        return task;
    }

    private boolean isLivelocked(long nowNs) {
        if (nowNs != instantNs) {
            instantNs = nowNs;
            switchesAtInstant = 0;
        }
        return ++switchesAtInstant > limits.switches();
    }

    /** Hashes two values with the finalizer of SplitMix64. */
    static long mix(long first, long second) {
        long hash = first * 0x9E3779B97F4A7C15L + second;
        hash = (hash ^ hash >>> 30) * 0xBF58476D1CE4E5B9L;
        hash = (hash ^ hash >>> 27) * 0x94D049BB133111EBL;
        return hash ^ hash >>> 31;
    }
}
