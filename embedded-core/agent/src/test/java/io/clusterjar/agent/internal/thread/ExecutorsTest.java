package io.clusterjar.agent.internal.thread;

import static io.clusterjar.agent.internal.thread.Programs.elapsedMs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.agent.internal.process.Task;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The JDK's executors, timers and shared pools in virtual time. */
class ExecutorsTest {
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
    void shouldRunExecutorsAndLocks() {
        programs.passes(() -> {
            ExecutorService pool = Executors.newCachedThreadPool();
            ReentrantLock lock = new ReentrantLock(true);
            Callable<Integer> work = () -> {
                lock.lock();
                try {
                    Thread.sleep(1_000);
                    return 1;
                } finally {
                    lock.unlock();
                }
            };
            assertThat(elapsedMs(() -> pool.invokeAll(List.of(work, work, work))))
                    .isEqualTo(3_000);
            Future<Integer> slow = pool.submit(work);
            assertThatThrownBy(() -> slow.get(999, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
            pool.shutdown();
            assertThat(elapsedMs(() -> pool.awaitTermination(1, TimeUnit.HOURS)))
                    .isEqualTo(1);
        });
    }

    @Test
    void shouldRunPeriodicTasks() {
        programs.passes(() -> {
            AtomicInteger scheduled = new AtomicInteger();
            AtomicInteger timed = new AtomicInteger();
            Future<?> periodic = Executors.newScheduledThreadPool(2)
                    .scheduleAtFixedRate(scheduled::incrementAndGet, 1, 1, TimeUnit.SECONDS);
            Timer timer = new Timer();
            timer.schedule(timerTask(timed::incrementAndGet), 2_000, 2_000);
            Thread.sleep(60_500);
            timer.cancel();
            periodic.cancel(false);
            Thread.sleep(5_000);
            assertThat(scheduled).hasValue(60);
            assertThat(timed).hasValue(30);
        });
    }

    @Test
    void shouldRunAsyncMethodsAndDelaysOfCompletableFuture() {
        programs.passes(() -> {
            assertThat(CompletableFuture.supplyAsync(Task::current)
                            .thenApplyAsync(task -> task != null && Task.current() != null)
                            .get())
                    .isTrue();
            assertThat(elapsedMs(
                            () -> assertThatThrownBy(new CompletableFuture<>().orTimeout(30, TimeUnit.SECONDS)::get)
                                    .hasCauseInstanceOf(TimeoutException.class)))
                    .isEqualTo(30_000);
            assertThat(new CompletableFuture<>()
                            .completeOnTimeout("late", 30, TimeUnit.SECONDS)
                            .get())
                    .isEqualTo("late");
            assertThat(elapsedMs(CompletableFuture.runAsync(
                            () -> {}, CompletableFuture.delayedExecutor(5, TimeUnit.SECONDS))::get))
                    .isEqualTo(5_000);
        });
    }

    private static TimerTask timerTask(Runnable body) {
        return new TimerTask() {
            @Override
            public void run() {
                body.run();
            }
        };
    }

    private static long parallelSum() {
        return LongStream.rangeClosed(1, 100)
                .parallel()
                .map(value -> {
                    LockSupport.parkNanos(1_000_000);
                    return Task.current() == null ? 0 : value;
                })
                .sum();
    }

    @Test
    void shouldRunParallelStreamsAndForkJoinPools() {
        programs.passes(() -> {
            assertThat(elapsedMs(() -> assertThat(parallelSum()).isEqualTo(5_050)))
                    .isBetween(1L, 60L);
            assertThat(ForkJoinPool.commonPool()
                            .submit(ExecutorsTest::parallelSum)
                            .get())
                    .isEqualTo(5_050);
            ForkJoinPool own = new ForkJoinPool(3);
            assertThat(own.submit(ExecutorsTest::parallelSum).get()).isEqualTo(5_050);
            own.shutdown();
            assertThat(own.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        });
    }

    @Test
    void shouldRunVirtualThreads() {
        programs.passes(() -> {
            ExecutorService pool = Executors.newVirtualThreadPerTaskExecutor();
            Callable<Boolean> work = () -> {
                Thread.sleep(10_000);
                return Task.current() != null;
            };
            assertThat(elapsedMs(() -> assertThat(pool.submit(work).get()).isTrue()))
                    .isEqualTo(10_000);
            pool.shutdown();
            assertThat(pool.awaitTermination(1, TimeUnit.SECONDS)).isTrue();
        });
    }
}
