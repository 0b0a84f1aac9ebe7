package io.clusterjar.agent.internal.thread;

import static java.lang.invoke.MethodType.methodType;

import io.clusterjar.agent.internal.boot.JdkAccess;
import io.clusterjar.agent.internal.process.JdkThreads;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/** Access to the private state of the JDK's tasks and futures. Thread-safe. */
final class JdkTasks {
    private static final Class<?> ALT_RESULT;
    private static final Class<?> ADAPTER;
    private static final MethodHandle SCHEDULE;
    private static final VarHandle POOL;
    private static final VarHandle FAILURE;
    private static final VarHandle RESULT;
    private static final VarHandle CALLABLE;
    private static final VarHandle OUTCOME;
    private static final VarHandle RUNNABLE;

    static {
        try {
            MethodHandles.Lookup concurrent = JdkAccess.lookupIn(FutureTask.class);
            Class<?> scheduled = Class.forName("java.util.concurrent.DelayScheduler$ScheduledForkJoinTask");
            ALT_RESULT = Class.forName("java.util.concurrent.CompletableFuture$AltResult");
            ADAPTER = Class.forName("java.util.concurrent.Executors$RunnableAdapter");
            SCHEDULE = concurrent
                    .findVirtual(scheduled, "schedule", methodType(void.class))
                    .asType(methodType(void.class, ForkJoinTask.class));
            POOL = field(scheduled, "pool");
            FAILURE = field(ALT_RESULT, "ex");
            RESULT = field(CompletableFuture.class, "result");
            CALLABLE = field(FutureTask.class, "callable");
            OUTCOME = field(FutureTask.class, "outcome");
            RUNNABLE = field(ADAPTER, "task");
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot access the JDK's tasks", e);
        }
    }

    private JdkTasks() {}

    private static VarHandle field(Class<?> owner, String name) throws ReflectiveOperationException {
        return JdkAccess.lookupIn(owner).unreflectVarHandle(owner.getDeclaredField(name));
    }

    /** Moves a task of {@code ForkJoinPool.schedule} to another pool, and schedules it there. */
    static void schedule(ForkJoinTask<?> task, ForkJoinPool pool) {
        POOL.set(task, pool);
        try {
            SCHEDULE.invokeExact(task);
        } catch (Throwable e) {
            throw JdkThreads.unchecked(e);
        }
    }

    /** Returns the exception in the encoded result of a {@link CompletableFuture}, or null. */
    static @Nullable Throwable failureIn(@Nullable Object result) {
        return ALT_RESULT.isInstance(result) ? (Throwable) FAILURE.get(result) : null;
    }

    /** Returns the exception of a future that has failed, or null. */
    static @Nullable Throwable failureOf(Object future) {
        return future instanceof CompletableFuture<?>
                ? failureIn((Object) RESULT.get(future))
                : (Object) OUTCOME.get(future) instanceof Throwable failure ? failure : null;
    }

    /** Returns the code that a {@link FutureTask} runs, or null once it has ended. */
    static @Nullable Object bodyOf(Object task) {
        Object callable = (Object) CALLABLE.get(task);
        return ADAPTER.isInstance(callable) ? (Object) RUNNABLE.get(callable) : callable;
    }
}
