package io.clusterjar.agent.internal.thread;

import static io.clusterjar.agent.internal.thread.Programs.scheduler;
import static io.clusterjar.agent.internal.thread.Programs.start;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.agent.internal.process.Scheduler;
import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.runtime.simthread.SimThreads;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Code that would hang a run, or make it depend on real time, fails it with the thread and its stack. */
@SuppressWarnings("WaitNotInLoop") // A simulation has no spurious wake-ups.
class GuardsTest {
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
    void shouldFailWhenMonitorAndLockFormCycle() {
        String message = programs.fails(() -> {
            Object monitor = new Object();
            ReentrantLock lock = new ReentrantLock();
            start("other", () -> {
                synchronized (monitor) {
                    Thread.sleep(2);
                    lock.lock();
                }
            });
            lock.lock();
            Thread.sleep(1);
            synchronized (monitor) {
                lock.unlock();
            }
        });
        assertThat(message)
                .contains(
                        "Deadlock",
                        "Thread other of app-1 waits for thread main",
                        "Thread main of app-1 waits for thread other",
                        "GuardsTest.java");
    }

    @Test
    void shouldFailWhenThreadsJoinEachOther() {
        String message = programs.fails(() -> {
            Thread main = Thread.currentThread();
            start("other", main::join).join();
        });
        assertThat(message).contains("Deadlock", "GuardsTest.java");
    }

    @Test
    void shouldFailWhenTestBodyCanNeverContinue() {
        String message = programs.fails(() -> {
            new CountDownLatch(1).await();
        });
        assertThat(message).contains("thread main waits at", "CountDownLatch.await", "GuardsTest.java");
    }

    @Test
    void shouldFailWhenThreadSpins() {
        String message = programs.fails(() -> {
            scheduler().setLimits(new Scheduler.Limits(100_000, 1_000));
            AtomicBoolean flag = new AtomicBoolean();
            start("spinner", () -> {
                        while (!flag.get()) {
                            try {
                                flag.set(false);
                            } catch (Throwable e) {
                                flag.set(true);
                            }
                        }
                    })
                    .join();
        });
        assertThat(message).contains("Thread spinner of app-1 is spinning", "GuardsTest.java");
    }

    @Test
    void shouldFailWhenThreadsSwitchWithoutTimePassing() {
        String message = programs.fails(() -> {
            scheduler().setLimits(new Scheduler.Limits(100_000, 1_000));
            SynchronousQueue<String> queue = new SynchronousQueue<>();
            start("consumer", () -> {
                while (true) {
                    queue.take();
                }
            });
            while (true) {
                queue.put("again");
            }
        });
        assertThat(message).contains("livelock", "GuardsTest.java");
    }

    @Test
    void shouldFailWhenThreadComputesInsideJdk() {
        String message = programs.fails(() -> {
            scheduler().runtime().threads().setStuckLimits(new SimThreads.StuckLimits(60_000, 200));
            Task task = Task.current();
            assertThat(LongStream.iterate(0, i -> i + 1).anyMatch(i -> task.isAbandoned()))
                    .isTrue();
        });
        assertThat(message).contains("Thread main of app-1 used", "CPU time", "GuardsTest.java");
    }

    @Tag("slow")
    @Test
    void shouldFailWhenThreadNeedsMonitorInsideJdk() {
        String message = programs.fails(() -> {
            Map<String, String> cache = Collections.synchronizedMap(new HashMap<>());
            start(
                    "loader",
                    () -> cache.computeIfAbsent("key", key -> {
                        LockSupport.park();
                        return "value";
                    }));
            Thread.sleep(1);
            cache.put("key", "other");
        });
        assertThat(message)
                .contains(
                        "Thread main of app-1 needs a monitor inside the JDK",
                        "thread loader holds",
                        "GuardsTest.java");
    }

    @Tag("slow")
    @Test
    void shouldFailWhenThreadBlocksInNativeCall() {
        String message = programs.fails(() -> {
            FutureTask<Pipe> opening = new FutureTask<>(Pipe::open);
            Pipe pipe = outside(() -> {
                start("foreign", opening::run).join();
                return opening.get();
            });
            scheduler().runtime().threads().setStuckLimits(new SimThreads.StuckLimits(400, 60_000));
            try {
                pipe.source().read(ByteBuffer.allocate(1));
            } finally {
                pipe.sink().close();
            }
        });
        assertThat(message).contains("Thread main of app-1 blocked for", "GuardsTest.java");
    }

    @Test
    void shouldFailWhenThreadJoinsForeignThread() {
        String message = programs.fails(() -> {
            CountDownLatch end = new CountDownLatch(1);
            scheduler().onClose(end::countDown);
            outside(() -> start("foreign", end::await)).join();
        });
        assertThat(message)
                .contains("Thread main of app-1 waits for thread foreign, which is outside", "GuardsTest.java");
    }

    @Test
    void shouldFailWhenThreadUsesForeignExecutor() {
        String message = programs.fails(() -> {
            ThreadPoolExecutor pool = (ThreadPoolExecutor) Executors.newFixedThreadPool(1);
            scheduler().onClose(pool::shutdown);
            outside(() -> {
                Thread worker = pool.submit(Thread::currentThread).get();
                while (worker.getState() != Thread.State.WAITING) {
                    Thread.onSpinWait();
                }
                return worker;
            });
            pool.submit(() -> "row").get();
        });
        assertThat(message).contains("Thread main of app-1 passed work to thread", "GuardsTest.java");
    }

    @Test
    void shouldFailWhenForeignThreadWakesSimulatedOne() {
        assertThat(wakeFromOutside("unpark"))
                .contains("Thread waiter of app-1 was woken by thread foreign", "GuardsTest.java");
        assertThat(wakeFromOutside("notify")).contains("Thread waiter of app-1 was notified by thread foreign");
        assertThat(wakeFromOutside("interrupt")).contains("Thread waiter of app-1 was interrupted by thread foreign");
    }

    private static String wakeFromOutside(String operation) {
        return programs.fails(() -> {
            Object monitor = new Object();
            Thread waiter = start("waiter", () -> {
                if (operation.equals("unpark")) {
                    LockSupport.park();
                }
                synchronized (monitor) {
                    monitor.wait();
                }
            });
            Thread.sleep(1);
            outside(() -> {
                        start("foreign", () -> {
                                    switch (operation) {
                                        case "unpark" -> LockSupport.unpark(waiter);
                                        case "interrupt" -> waiter.interrupt();
                                        default -> {
                                            synchronized (monitor) {
                                                monitor.notifyAll();
                                            }
                                        }
                                    }
                                })
                                .join();
                        return waiter;
                    })
                    .join();
        });
    }

    @Test
    void shouldWaitInRealTimeWhenForeignThreadHoldsSharedLock() {
        programs.passes(() -> {
            ReentrantLock lock = new ReentrantLock();
            Thread main = Thread.currentThread();
            CountDownLatch locked = new CountDownLatch(1);
            outside(() -> {
                start("foreign", () -> {
                    lock.lock();
                    try {
                        locked.countDown();
                        while (!lock.hasQueuedThread(main)) {
                            Thread.onSpinWait();
                        }
                    } finally {
                        lock.unlock();
                    }
                });
                return locked.await(1, TimeUnit.MINUTES);
            });
            assertThat(Programs.elapsedMs(lock::lock)).isZero();
            assertThat(lock.isHeldByCurrentThread()).isTrue();
        });
    }

    /** Runs code as a library's static initializer would run. */
    private static <T> T outside(Callable<T> code) throws Exception {
        Task task = Task.leave();
        try {
            return code.call();
        } finally {
            Task.reenter(task);
        }
    }
}
