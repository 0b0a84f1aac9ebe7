package io.clusterjar.agent.internal.thread;

import io.clusterjar.access.simulation.AppWorkload;
import io.clusterjar.agent.internal.process.JdkThreads;
import io.clusterjar.agent.internal.process.Pacing;
import io.clusterjar.agent.internal.process.SimVirtualThread;
import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.agent.internal.process.TaskExit;
import java.lang.Thread.UncaughtExceptionHandler;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Hooks for the life cycle of threads. A hook that returns true has replaced the JDK's method. */
public final class ThreadHooks {
    /** The bit of {@code Thread.NO_INHERIT_THREAD_LOCALS} in the characteristics of a thread builder. */
    private static final int NO_INHERITED_LOCALS = 1 << 2;

    private ThreadHooks() {}

    /** The default handler of one process. */
    private static final class DefaultHandler {
        @Nullable
        UncaughtExceptionHandler handler;

        static DefaultHandler of(Task task) {
            return task.process().attachment(DefaultHandler.class, _ -> new DefaultHandler());
        }
    }

    public static boolean isSimulated() {
        return Task.current() != null;
    }

    /** Adds the thread to the caller's process. */
    public static boolean start(Thread thread) {
        return start(thread, null);
    }

    /** Also adds it to a container, such as that of a {@code StructuredTaskScope}, which waits for its end. */
    public static boolean start(Thread thread, @Nullable Object container) {
        Task task = Task.current();
        if (task == null || belongsToJvm(thread)) {
            return false;
        }
        task.throwIfKilled(); // or a shared executor would count a replacement worker that never runs
        if (thread.getState() != Thread.State.NEW) {
            throw new IllegalThreadStateException();
        }
        if (container != null) {
            JdkThreads.enterContainer(thread, container);
        }
        task.process().adopt(thread);
        return true;
    }

    /** Returns true for a thread that the JDK starts on demand and shares with the whole JVM. */
    private static boolean belongsToJvm(Thread thread) {
        return thread.getClass().getName().equals("jdk.internal.misc.InnocuousThread")
                || (thread instanceof ForkJoinWorkerThread worker && worker.getPool() == ForkJoinPool.commonPool());
    }

    public static void exit() {
        TaskExit.exit();
    }

    public static Thread newVirtualThread(Object executor, @Nullable String name, int characteristics, Runnable body) {
        return new SimVirtualThread(body, name == null ? "" : name, (characteristics & NO_INHERITED_LOCALS) == 0);
    }

    public static boolean isVirtual(Thread thread) {
        return thread instanceof SimVirtualThread || thread.isVirtual();
    }

    public static void checkDaemon(Thread thread, boolean daemon) {
        if (!daemon && thread instanceof SimVirtualThread) {
            throw new IllegalArgumentException("'false' not legal for virtual threads");
        }
    }

    public static boolean ignoresPriority(Thread thread, int priority) {
        return thread instanceof SimVirtualThread
                && priority != Thread.NORM_PRIORITY
                && priority == Math.clamp(priority, Thread.MIN_PRIORITY, Thread.MAX_PRIORITY);
    }

    public static boolean interrupt(Thread thread) {
        Task target = Task.of(thread);
        if (target == null || target.isDone() || thread == Thread.currentThread()) {
            return false;
        }
        if (target.isControlledByCaller()) {
            Task caller = Task.leave();
            try {
                if (caller != null && caller.process().isAlive() && !isHousekeeping(thread)) {
                    AppWorkload.instancesOf(target.process().scheduler().run())
                            .calls()
                            .onInterrupt(caller.process().name(), caller.label(), target.label());
                }
            } finally {
                Task.reenter(caller);
            }
            target.interrupt();
        } else {
            ForeignThreads.report(target, "interrupted");
        }
        return true;
    }

    /** Returns true if the JDK only ends one of its idle threads, which would crowd a report. */
    private static boolean isHousekeeping(Thread target) {
        return target.getName().startsWith("HttpClient-")
                || Stream.of(new Throwable().getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().equals("interruptIdleWorkers"));
    }

    public static boolean isInterruptPending(Thread thread) {
        Task target = thread == Thread.currentThread() ? null : Task.of(thread);
        return target != null && target.isInterruptPending();
    }

    public static boolean isTask(Thread thread) {
        return Task.of(thread) != null;
    }

    public static Thread.State getState(Thread thread) {
        Task target = Task.of(thread);
        return target == null ? Thread.State.TERMINATED : target.threadState();
    }

    public static boolean isAlive(Thread thread) {
        Task target = Task.of(thread);
        return target == null ? thread.isAlive() : !target.isDone();
    }

    /** Fails the run unless the application handles the exception or the thread is unwinding. */
    public static boolean handleUncaught(Thread thread, Throwable failure) {
        Task task = Task.of(thread);
        if (task == null || task.isKilled()) {
            return task != null;
        }
        if (!(thread.getUncaughtExceptionHandler() instanceof ThreadGroup group
                && group.getClass() == ThreadGroup.class)) {
            return false;
        }
        UncaughtExceptionHandler handler = DefaultHandler.of(task).handler;
        if (handler == null) {
            task.failWith(failure);
        } else {
            handler.uncaughtException(thread, failure);
        }
        return true;
    }

    public static void setDefaultHandler(@Nullable UncaughtExceptionHandler handler) {
        Task task = Task.running();
        if (task == null) {
            Thread.setDefaultUncaughtExceptionHandler(handler);
        } else {
            DefaultHandler.of(task).handler = handler;
        }
    }

    public static @Nullable UncaughtExceptionHandler getDefaultHandler() {
        Task task = Task.running();
        return task == null ? Thread.getDefaultUncaughtExceptionHandler() : DefaultHandler.of(task).handler;
    }

    /** Called at the start of a {@code catch} block, which a killed thread must not run. */
    public static void onCatch() {
        Task task = Task.running();
        if (task == null) {
            TaskExit.throwIfAbandoned();
        } else if (!task.isOutside()) {
            task.throwIfKilled();
        }
    }

    /** Called before a backward jump. */
    public static void onLoop() {
        if (Pacing.countsLoops()) {
            countLoop();
        }
    }

    private static void countLoop() {
        Task task = Task.running();
        if (task == null) {
            TaskExit.throwIfAbandoned();
        } else if (!task.isOutside()) {
            task.pacing().onLoopIteration();
        }
    }
}
