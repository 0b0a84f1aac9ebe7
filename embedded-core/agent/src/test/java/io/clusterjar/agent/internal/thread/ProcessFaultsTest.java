package io.clusterjar.agent.internal.thread;

import static io.clusterjar.agent.internal.thread.Programs.scheduler;
import static io.clusterjar.agent.internal.thread.Programs.start;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.agent.internal.process.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Timer;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Pausing and killing a process. */
@SuppressWarnings({"WaitNotInLoop", "FutureReturnValueIgnored"}) // These waits and futures never complete.
class ProcessFaultsTest {
    private static Programs programs;

    @BeforeAll
    static void createPool() {
        programs = new Programs();
    }

    @AfterAll
    static void closePool() {
        programs.close();
    }

    @Test
    void shouldStopThreadsButNotClockWhenPaused() {
        programs.passes(() -> {
            List<Long> ticksMs = new ArrayList<>();
            long startMs = System.currentTimeMillis();
            SimProcess process = scheduler().startProcess("app-2");
            process.start("ticker", () -> {
                while (true) {
                    Thread.sleep(1_000);
                    ticksMs.add(System.currentTimeMillis() - startMs);
                }
            });
            Thread.sleep(1_500);
            process.pause();
            Thread.sleep(10_000);
            process.resume();
            Thread.sleep(1_200);
            assertThat(ticksMs).containsExactly(1_000L, 11_500L, 12_500L);
        });
    }

    @Test
    void shouldUnwindAllThreadsWithoutRunningCatchBlocksWhenKilled() {
        programs.passes(() -> {
            List<Object> observed = new ArrayList<>();
            Object monitor = new Object();
            SimProcess process = scheduler().startProcess("app-2");
            process.start("main", () -> {
                start("stubborn", () -> {
                    while (true) {
                        try {
                            Thread.sleep(1_000);
                        } catch (Throwable e) {
                            observed.add(e);
                        }
                    }
                });
                start("waiter", () -> {
                    synchronized (monitor) {
                        monitor.wait();
                    }
                });
                CompletableFuture.runAsync(LockSupport::park, Executors.newFixedThreadPool(1))
                        .whenComplete((result, e) -> observed.add(e));
                Thread.sleep(1);
                start("blocked", () -> {
                    synchronized (monitor) {
                        observed.add("entered");
                    }
                });
                synchronized (monitor) {
                    Thread.sleep(100_000);
                }
            });
            Thread.sleep(10);
            List<Task> tasks = process.tasks();
            process.pause();
            process.kill();
            Task late = process.start("late", () -> observed.add("started"));
            Thread.sleep(1);
            assertThat(tasks).hasSize(5).allMatch(Task::isDone);
            assertThat(late.isDone()).isTrue();
            assertThat(process.tasks()).isEmpty();
            assertThat(observed).isEmpty();
        });
    }

    @Test
    void shouldLeaveNoThreadWhenRunEnds() {
        programs.passes(() -> {
            start("leftover-1", () -> new CountDownLatch(1).await());
            new Timer("leftover-2").purge();
            Thread.sleep(1);
        });
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().startsWith("leftover-"));
    }

    @Test
    void shouldServeOtherWaitersOfSharedObjectsWhenKilled() {
        programs.passes(() -> {
            CountDownLatch latch = new CountDownLatch(1);
            BlockingQueue<String> queue = new ArrayBlockingQueue<>(1);
            SimProcess victim = scheduler().startProcess("app-2");
            victim.start("awaiting", latch::await);
            victim.start("taking", queue::take);
            Thread.sleep(1);
            List<Thread> survivors = List.of(start("awaiting", latch::await), start("taking", queue::take));
            Thread.sleep(1);
            victim.kill();
            Thread.sleep(1);
            latch.countDown();
            queue.add("job");
            Thread.sleep(1);
            assertThat(survivors).noneMatch(Thread::isAlive);
        });
    }

    @Test
    void shouldLeaveSharedExecutorUsableWhenItsWorkerIsKilled() {
        programs.passes(() -> {
            ExecutorService shared = Executors.newFixedThreadPool(1);
            SimProcess victim = scheduler().startProcess("app-2");
            victim.start("main", () -> shared.execute(() -> {}));
            Thread.sleep(1);
            victim.kill();
            Thread.sleep(1);
            assertThat(shared.submit(() -> Task.current().process().name()).get())
                    .isEqualTo("app-1");
        });
    }
}
