package io.clusterjar.agent.internal.process;

import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.runtime.simthread.SimThreads;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Detects a task that keeps control. It counts polls and the task's own CPU time, so that neither a debugger nor a
 * loaded machine triggers it. Used by the runtime's thread while a task runs.
 */
final class Watchdog {
    static final long POLL_MS = 200;

    /** The allowance for class loading, which is slow and can wait for parallel runs. */
    private static final int OUTSIDE_FACTOR = 12;

    /** The limit for ordinary simulated threads measures elapsed time, so it has to allow for a loaded machine. */
    private static final int BUSY_DIVISOR = 4;

    private static final int MONITOR_POLLS = 3;

    private final ThreadMXBean jvm = ManagementFactory.getThreadMXBean();
    private final SimThreads.StuckLimits limits;
    private final List<Task> tasks;
    private long watchedSwitch = -1;
    private long cpuNs;
    private long busyNs;
    private long waitedMs;
    private int monitorPolls;

    Watchdog(SimThreads.StuckLimits limits, List<Task> tasks) {
        this.limits = limits;
        this.tasks = tasks;
    }

    /** Returns what the task is stuck in, or null if it may continue. */
    @Nullable
    String poll(Task task, long switches) {
        long id = JdkThreads.id(task.thread());
        ThreadInfo info = jvm.getThreadInfo(id);
        long previousCpuNs = cpuNs;
        cpuNs = jvm.isThreadCpuTimeSupported() ? jvm.getThreadCpuTime(id) : -1;
        if (switches != watchedSwitch || (info != null && info.isSuspended())) {
            watchedSwitch = switches;
            busyNs = 0;
            waitedMs = 0;
            monitorPolls = 0;
            return null;
        }
        boolean runnable = info != null && info.getThreadState() == Thread.State.RUNNABLE;
        long usedNs = cpuNs >= 0 ? cpuNs - previousCpuNs : runnable ? POLL_MS * 1_000_000 : 0;
        busyNs += Math.max(0, usedNs) / (task.isOutside() ? OUTSIDE_FACTOR : 1);
        waitedMs = runnable && usedNs > 0 ? 0 : waitedMs + POLL_MS;
        Task owner = info == null ? null : suspendedTask(info.getLockOwnerId());
        monitorPolls = owner == null ? 0 : monitorPolls + 1;
        if (info != null && owner != null && monitorPolls >= MONITOR_POLLS) {
            return "needs a monitor inside the JDK (" + info.getLockInfo().getClassName() + ") that thread "
                    + owner.label() + " holds while it waits at " + owner.location()
                    + ". Do not block inside a callback of a synchronized collection; use a ConcurrentHashMap";
        }
        if (waitedMs >= limits.waitingMs() * (task.isOutside() ? OUTSIDE_FACTOR : 1)) {
            return "blocked for " + Durations.formatMs(waitedMs) + " of real time, which stops virtual time. It waits"
                    + " for a file, a native call or a thread outside the simulation. Replace that with a fake";
        }
        if (busyNs / 1_000_000 >= limits.busyMs() / BUSY_DIVISOR) {
            return "used " + Durations.formatMs(limits.busyMs() / BUSY_DIVISOR) + " of CPU time without blocking";
        }
        return null;
    }

    private @Nullable Task suspendedTask(long id) {
        if (id >= 0) {
            for (Task task : tasks.toArray(new Task[0])) {
                if (task != null && !task.isDone() && JdkThreads.id(task.thread()) == id) {
                    return task;
                }
            }
        }
        return null;
    }
}
