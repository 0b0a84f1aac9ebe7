package io.clusterjar.agent.internal.process;

import io.clusterjar.runtime.simthread.SimThreadStuckException;
import io.clusterjar.runtime.simthread.SimThreads;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Passes control between the real threads of one run. The write to {@link #running} publishes all state to the next
 * thread.
 *
 * <pre>
 *   runtime ── iteration ──┐ watches                 ┌── iteration ── …
 *   task A                 └── runs ──┐              │
 *   task B                            └── runs ──────┘
 * </pre>
 */
final class Handoff {
    /** The operation that lets a real thread continue. */
    enum Resumption {
        START,
        UNPARK,
        INTERRUPT
    }

    private static final long POLL_NS = Watchdog.POLL_MS * 1_000_000;
    private static final long EXIT_TIMEOUT_MS = 10_000;
    private static final long ABANDONED_EXIT_TIMEOUT_MS = 500;
    private static final int MIN_PRUNE_SIZE = 64;

    private final Scheduler scheduler;
    private final SimThreads threads;
    /** All tasks whose real thread may still be alive. */
    private final List<Task> tasks = new ArrayList<>();

    private int pruneSize = MIN_PRUNE_SIZE;
    private Thread runtimeThread = Thread.currentThread();
    private boolean clean = true;
    private long switches;
    private volatile @Nullable Task running;

    Handoff(Scheduler scheduler) {
        this.scheduler = scheduler;
        this.threads = scheduler.runtime().threads();
        TaskLookup.add(this);
    }

    @Nullable
    Task running() {
        return running;
    }

    boolean isClean() {
        return clean;
    }

    /** Returns true if the calling thread is the runtime's thread or a simulated thread that has control. */
    boolean callerHasControl() {
        return Thread.currentThread() == runtimeThread || threads.current() != null;
    }

    List<Task> tasks() {
        return tasks;
    }

    void register(Task task) {
        if (tasks.size() >= pruneSize) {
            tasks.removeIf(Handoff::forgetIfExited);
            pruneSize = Math.max(MIN_PRUNE_SIZE, 2 * tasks.size());
        }
        tasks.add(task);
        TaskLookup.add(task);
    }

    private static boolean forgetIfExited(Task task) {
        boolean exited = task.isDone() && !task.thread().isAlive();
        if (exited) {
            TaskLookup.remove(task);
        }
        return exited;
    }

    /** Passes control to a task, and waits until some task returns it. Called on the runtime's thread. */
    void runFrom(Task first) {
        runtimeThread = Thread.currentThread();
        passTo(first);
        Watchdog watchdog = null;
        boolean interrupted = false;
        long polledNs = System.nanoTime();
        while (running != null) {
            JdkThreads.park(false, POLL_NS);
            interrupted |= Thread.interrupted();
            Task task = running;
            if (task != null && System.nanoTime() - polledNs >= POLL_NS) {
                polledNs = System.nanoTime();
                if (watchdog == null) {
                    watchdog = new Watchdog(threads.stuckLimits(), tasks);
                    TaskLookup.addSuspects(1);
                }
                String reason = watchdog.poll(task, switches);
                if (reason != null) {
                    abandon(task, reason);
                }
            }
        }
        if (watchdog != null) {
            TaskLookup.addSuspects(-1);
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Passes control to a task, or to the runtime's thread. The caller must not touch the run's state afterwards. */
    void passTo(@Nullable Task next) {
        switches++;
        threads.setRunning(next);
        if (next == null) {
            Thread waiting = runtimeThread;
            running = null;
            JdkThreads.unpark(waiting);
        } else {
            Resumption resumption = next.prepareToRun();
            running = next;
            switch (resumption) {
                case START -> start(next);
                case UNPARK -> JdkThreads.unpark(next.thread());
                case INTERRUPT -> JdkThreads.interrupt(next.thread());
            }
        }
    }

    private void start(Task task) {
        try {
            JdkThreads.start(task.thread(), scheduler.monitors().holder(task.thread()) != null);
        } catch (OutOfMemoryError e) {
            task.end();
            scheduler.fail(new SimThreadStuckException(Stacks.describe(task, "could not start: " + e.getMessage())));
            passTo(null);
        }
    }

    /** Blocks the calling task until it has control again. */
    void awaitTurn(Task task) {
        while (running != task) {
            JdkThreads.park(false, 0);
        }
    }

    /**
     * Like {@link #awaitTurn}, but releases a monitor meanwhile. An interrupt ends the wait, because a notification
     * would require the previous thread to enter the monitor.
     */
    void awaitTurn(Task task, Object monitor) {
        while (true) {
            try {
                monitor.wait();
            } catch (InterruptedException _) {
                if (running == task) {
                    return;
                }
            }
        }
    }

    private void abandon(Task task, String reason) {
        SimThreadStuckException failure = new SimThreadStuckException(Stacks.describe(task, reason));
        clean = false;
        TaskLookup.addSuspects(1);
        task.abandon();
        threads.setRunning(null);
        running = null;
        scheduler.fail(failure);
        JdkThreads.interrupt(task.thread());
    }

    /**
     * Waits for the real threads to exit.
     *
     * @param stranded the tasks that could not unwind, because an abandoned thread holds their monitor
     */
    void close(List<Task> stranded) {
        clean &= stranded.isEmpty();
        TaskLookup.remove(this);
        boolean interrupted = Thread.interrupted();
        for (Task task : tasks) {
            try {
                if (task.isDone()) {
                    task.thread().join(task.isAbandoned() ? ABANDONED_EXIT_TIMEOUT_MS : EXIT_TIMEOUT_MS);
                }
            } catch (InterruptedException _) {
                interrupted = true;
            }
            if (!task.isAbandoned()) {
                TaskLookup.remove(task);
            }
        }
        tasks.clear();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
