package io.clusterjar.agent.internal.thread;

import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.agent.internal.process.Task;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One process' replacement for the common pool and the delay scheduler of {@code CompletableFuture}. The JDK's own
 * outlive a run, and their algorithms differ between versions. Each piece of work gets a new thread.
 */
final class ProcessPools {
    /** With this many pool threads alive, a forked subtask runs on the thread that forks it. */
    private static final int MAX_FORKED_THREADS = 8;

    private static final String WORKER = "ForkJoinPool.commonPool-worker-";

    private final SimProcess process;
    private final ScheduledThreadPoolExecutor delays =
            new ScheduledThreadPoolExecutor(1, work -> new Thread(work, "CompletableFutureDelayScheduler"));
    private @Nullable ForkJoinPool scheduler;
    private int started;
    private int alive;

    private ProcessPools(SimProcess process) {
        this.process = process;
        delays.setRemoveOnCancelPolicy(true);
    }

    static ProcessPools current() {
        return Objects.requireNonNull(Task.current()).process().attachment(ProcessPools.class, ProcessPools::new);
    }

    void execute(Runnable work) {
        alive++;
        process.start(WORKER + ++started, () -> {
            try {
                work.run();
            } finally {
                alive--;
            }
        });
    }

    void fork(Runnable work) {
        if (alive < MAX_FORKED_THREADS) {
            execute(work);
        } else {
            work.run();
        }
    }

    Future<?> schedule(Runnable work, long delayNs) {
        return delays.schedule(work, delayNs, TimeUnit.NANOSECONDS);
    }

    /** Runs a task that the common pool has created for its own scheduler. */
    ForkJoinTask<?> schedule(ForkJoinTask<?> task) {
        if (scheduler == null) {
            scheduler = new ForkJoinPool(MAX_FORKED_THREADS);
        }
        JdkTasks.schedule(task, scheduler);
        return task;
    }

    boolean isQuiescent() {
        return alive == 0;
    }

    boolean awaitQuiescence(long timeoutNs) {
        int own = Thread.currentThread().getName().startsWith(WORKER) ? 1 : 0;
        return process.scheduler()
                .runtime()
                .threads()
                .await(() -> alive <= own, Duration.ofNanos(Math.max(0, timeoutNs)));
    }
}
