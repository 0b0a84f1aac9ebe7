package io.clusterjar.agent.internal.thread;

import static io.clusterjar.agent.internal.entropy.HostHooks.PROCESSORS;

import io.clusterjar.agent.internal.process.JdkThreads;
import io.clusterjar.agent.internal.process.Task;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Sends the work of the JVM's shared pools to the {@link ProcessPools} of the current process. */
public final class PoolHooks {

    private static final int LEAVES_PER_PROCESSOR = 4;
    /** Created before any hook runs, so that its size is that of the real machine. */
    private static final ForkJoinPool COMMON_POOL = ForkJoinPool.commonPool();

    private PoolHooks() {}

    public static boolean isSimulated() {
        return Task.current() != null;
    }

    public static boolean isCommonPool(ForkJoinPool pool) {
        return pool == COMMON_POOL && isSimulated();
    }

    public static boolean usesCommonPool() {
        return isSimulated() && !(Thread.currentThread() instanceof ForkJoinWorkerThread);
    }

    public static ForkJoinTask<?> submit(ForkJoinPool pool, ForkJoinTask<?> work) {
        ProcessPools.current().execute(() -> JdkThreads.execute(work));
        return work;
    }

    public static ForkJoinTask<?> submit(ForkJoinPool pool, boolean signal, ForkJoinTask<?> work) {
        return submit(pool, work);
    }

    public static ForkJoinTask<?> fork(ForkJoinTask<?> work) {
        ProcessPools.current().fork(() -> JdkThreads.execute(work));
        return work;
    }

    /** Passes a delayed task to the scheduler of the process. */
    @SuppressWarnings("FutureReturnValueIgnored") // The hook of a method whose result type is not public.
    public static Object schedule(ForkJoinPool pool, Object task) {
        return ProcessPools.current().schedule((ForkJoinTask<?>) task);
    }

    public static boolean isQuiescent() {
        return ProcessPools.current().isQuiescent();
    }

    public static boolean awaitQuiescence(ForkJoinPool pool, long timeout, TimeUnit unit) {
        return ProcessPools.current().awaitQuiescence(unit.toNanos(timeout));
    }

    public static CompletableFuture<?> orTimeout(CompletableFuture<?> future, long timeout, TimeUnit unit) {
        return unlessDone(future, () -> future.completeExceptionally(new TimeoutException()), unit.toNanos(timeout));
    }

    public static CompletableFuture<?> completeOnTimeout(
            CompletableFuture<@Nullable Object> future, @Nullable Object value, long timeout, TimeUnit unit) {
        return unlessDone(future, () -> future.complete(value), unit.toNanos(timeout));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // Cancelling cannot fail.
    private static CompletableFuture<?> unlessDone(CompletableFuture<?> future, Runnable action, long delayNs) {
        if (!future.isDone()) {
            Future<?> timer = ProcessPools.current().schedule(action, delayNs);
            future.whenComplete((_, _) -> timer.cancel(false));
        }
        return future;
    }

    public static Executor delayedExecutor(long delay, TimeUnit unit) {
        return delayedExecutor(delay, unit, COMMON_POOL);
    }

    /** Returns an executor that looks up the process on each use, because a static field may share it. */
    @SuppressWarnings("FutureReturnValueIgnored") // The JDK also ignores a rejection.
    public static Executor delayedExecutor(long delay, TimeUnit unit, Executor executor) {
        Objects.requireNonNull(executor);
        long delayNs = unit.toNanos(delay);
        return work -> {
            if (isSimulated()) {
                ProcessPools.current().schedule(() -> executor.execute(work), delayNs);
            } else {
                CompletableFuture.delayedExecutor(delay, unit, executor).execute(work);
            }
        };
    }

    public static int leafTarget() {
        return LEAVES_PER_PROCESSOR * PROCESSORS;
    }

    public static int processors() {
        return PROCESSORS;
    }

    public static int processors(Runtime runtime) {
        return PROCESSORS;
    }

    public static int processorsInJdk(Runtime runtime) {
        return isSimulated() ? PROCESSORS : runtime.availableProcessors();
    }
}
