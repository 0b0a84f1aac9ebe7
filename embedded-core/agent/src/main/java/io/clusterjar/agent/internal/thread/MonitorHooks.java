package io.clusterjar.agent.internal.thread;

import io.clusterjar.agent.internal.process.Monitors;
import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.agent.internal.process.TaskExit;
import org.jspecify.annotations.Nullable;

/** Hooks for {@code synchronized}, {@code wait} and {@code notify}. See {@link Monitors}. */
public final class MonitorHooks {
    private MonitorHooks() {}

    public static void beforeEnter(@Nullable Object monitor) {
        Task task = Task.current();
        if (task != null && monitor != null) {
            monitors(task).beforeEnter(task, monitor);
        }
    }

    public static @Nullable Object substitute(@Nullable Object monitor) {
        return PrivateMonitors.substitute(monitor);
    }

    public static boolean holdsLock(Object object) {
        return Thread.holdsLock(PrivateMonitors.held(object));
    }

    public static void await(Object monitor) throws InterruptedException {
        await(monitor, 0, 0);
    }

    public static void await(Object monitor, long millis) throws InterruptedException {
        await(monitor, millis, 0);
    }

    @SuppressWarnings("WaitNotInLoop") // The caller has the loop.
    public static void await(Object object, long millis, int nanos) throws InterruptedException {
        Object monitor = PrivateMonitors.held(object);
        Task task = Task.current();
        if (task == null || !Thread.holdsLock(monitor)) {
            TaskExit.throwIfAbandoned();
            monitor.wait(millis, nanos);
        } else {
            // Like the JDK, round up to milliseconds.
            long roundedMs = nanos > 0 && millis >= 0 && millis < Long.MAX_VALUE ? millis + 1 : millis;
            monitors(task).await(task, monitor, WaitHooks.timeoutNs(task, roundedMs, 0));
        }
    }

    public static void signal(Object object) {
        Object monitor = PrivateMonitors.held(object);
        if (!signalTasks(monitor, false)) {
            monitor.notify();
        }
    }

    public static void signalAll(Object object) {
        Object monitor = PrivateMonitors.held(object);
        if (!signalTasks(monitor, true)) {
            monitor.notifyAll();
        }
    }

    /** Like {@link #signal}, but tolerates the JDK's cleaner thread, which notifies an unreachable timer. */
    public static void signalTimer(Object monitor) {
        Task task = Task.running();
        if (task == null || !monitors(task).signal(monitor, false)) {
            monitor.notify();
        }
    }

    private static boolean signalTasks(Object monitor, boolean all) {
        if (!Thread.holdsLock(monitor)) {
            return false;
        }
        Task task = Task.running();
        if (task == null) {
            task = Monitors.findWaiter(monitor);
            if (task != null && !task.isControlledByCaller()) {
                ForeignThreads.report(task, "notified");
                return false;
            }
        }
        return task != null && monitors(task).signal(monitor, all);
    }

    private static Monitors monitors(Task task) {
        return task.process().scheduler().monitors();
    }
}
