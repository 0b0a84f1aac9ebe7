package io.clusterjar.agent.internal.thread;

import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.agent.internal.process.Task;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * One process' replacement for the common pool and the delay scheduler of {@code CompletableFuture}. The JDK's own
 * outlive a run, and their algorithms differ between versions. Each piece of work gets a new thread.
 */
final class ProcessPools {
    /** With this many pool threads alive, a forked subtask runs on the thread that forks it. */
    private static final int MAX_FORKED_THREADS = 8;

    private final SimProcess process;
    private final ScheduledThreadPoolExecutor delays =
            new ScheduledThreadPoolExecutor(1, work -> new Thread(work, "CompletableFutureDelayScheduler"));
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
        process.start("ForkJoinPool.commonPool-worker-" + ++started, () -> {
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
}
