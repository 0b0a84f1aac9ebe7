package io.clusterjar.agent.internal.thread;

import static io.clusterjar.agent.internal.thread.Programs.elapsedMs;
import static io.clusterjar.agent.internal.thread.Programs.scheduler;
import static io.clusterjar.agent.internal.thread.Programs.start;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.simulation.SeedResult;
import java.lang.ref.ReferenceQueue;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Threads, monitors and clocks of an application in virtual time. */
@SuppressWarnings({"WaitNotInLoop", "JavaUtilDate", "ThreadPriorityCheck"}) // These calls are under test.
class ThreadsTest {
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
    void shouldSleepAndJoinInVirtualTime() {
        programs.passes(() -> {
            Thread sleeper = start("sleeper", () -> TimeUnit.SECONDS.sleep(60));
            assertThat(sleeper.isAlive()).isTrue();
            assertThatThrownBy(sleeper::start).isInstanceOf(IllegalThreadStateException.class);
            assertThat(elapsedMs(() -> sleeper.join(1_000))).isEqualTo(1_000);
            assertThat(sleeper.getState()).isEqualTo(Thread.State.TIMED_WAITING);
            assertThat(elapsedMs(sleeper::join)).isEqualTo(59_000);
            assertThat(sleeper.isAlive()).isFalse();
            assertThat(sleeper.getState()).isEqualTo(Thread.State.TERMINATED);
        });
    }

    @Test
    void shouldInterruptEveryKindOfWait() {
        programs.passes(() -> {
            Object monitor = new Object();
            Thread main = Thread.currentThread();
            List<Programs.Program> waits = List.of(
                    () -> Thread.sleep(9_000),
                    main::join,
                    () -> new CountDownLatch(1).await(),
                    () -> new CompletableFuture<>().get(),
                    () -> {
                        synchronized (monitor) {
                            monitor.wait();
                        }
                    });
            for (Programs.Program wait : waits) {
                Thread waiter = start("waiter", () -> {
                    assertThatThrownBy(wait::run).isInstanceOf(InterruptedException.class);
                    assertThat(Thread.interrupted()).isFalse();
                });
                Thread.sleep(5);
                waiter.interrupt();
                assertThat(waiter.isInterrupted()).isTrue();
                assertThat(elapsedMs(waiter::join)).isZero();
            }
        });
    }

    @Test
    void shouldKeepInterruptStatusWhenWaitIsUninterruptible() {
        programs.passes(() -> {
            Thread.currentThread().interrupt();
            assertThat(elapsedMs(() -> scheduler().run().sleep(Duration.ofSeconds(1))))
                    .isEqualTo(1_000);
            assertThat(Thread.interrupted()).isTrue();
        });
    }

    static final class Counter {
        int value;

        synchronized void increment() throws InterruptedException {
            int read = value;
            Thread.sleep(100);
            value = read + 1;
        }

        static synchronized long pause(long millis, double factor) throws InterruptedException {
            Thread.sleep((long) (millis * factor));
            return millis;
        }
    }

    @Test
    void shouldWaitForContendedMonitorsInVirtualTime() {
        programs.passes(() -> {
            Counter counter = new Counter();
            Thread first = start("first", counter::increment);
            Thread.sleep(1);
            Thread second = start("second", counter::increment);
            Thread.sleep(1);
            assertThat(second.getState()).isEqualTo(Thread.State.BLOCKED);
            synchronized (counter) {
                counter.increment();
            }
            first.join();
            second.join();
            assertThat(counter.value).isEqualTo(3);

            start("static", () -> Counter.pause(100, 2));
            Thread.sleep(50);
            assertThat(elapsedMs(() -> Counter.pause(10, 1))).isEqualTo(160);
        });
    }

    /** Loading caches, such as Caffeine's, call their loader in this way. */
    @Test
    void shouldWaitInVirtualTimeWhenAnotherThreadComputesTheEntryOfAMap() {
        programs.passes(() -> {
            Map<String, String> cache = new ConcurrentHashMap<>();
            start(
                    "loader",
                    () -> cache.computeIfAbsent("key", key -> {
                        LockSupport.parkNanos(100_000_000);
                        return "first";
                    }));
            Thread.sleep(1);
            assertThat(elapsedMs(() -> cache.computeIfAbsent("key", key -> "second")))
                    .isEqualTo(99);
            assertThat(cache).containsEntry("key", "first");
        });
    }

    @Test
    void shouldResumeWaiterOnlyWhenNotifierLeavesMonitor() {
        programs.passes(() -> {
            Object monitor = new Object();
            List<String> woken = new ArrayList<>();
            for (String name : List.of("a", "b", "c")) {
                start(name, () -> {
                    synchronized (monitor) {
                        monitor.wait();
                        woken.add(name);
                    }
                });
                Thread.sleep(1);
            }
            synchronized (monitor) {
                monitor.notify();
                Thread.sleep(10);
                assertThat(woken).isEmpty();
                assertThat(elapsedMs(() -> monitor.wait(500))).isEqualTo(500);
                assertThat(woken).containsExactly("a");
                monitor.notifyAll();
            }
            Thread.sleep(1);
            assertThat(woken).containsExactlyInAnyOrder("a", "b", "c");
            assertThatThrownBy(monitor::notify).isInstanceOf(IllegalMonitorStateException.class);
            assertThatThrownBy(monitor::wait).isInstanceOf(IllegalMonitorStateException.class);
        });
    }

    @Test
    @SuppressWarnings("deprecation") // Libraries still call Thread.getId.
    void shouldNumberThreadsPerProcess() {
        programs.passes(() -> {
            List<String> seen = new ArrayList<>();
            for (String name : List.of("app-2", "app-3")) {
                scheduler().startProcess(name).start("main", () -> {
                    Thread pooled = Executors.defaultThreadFactory().newThread(() -> {});
                    Thread self = Thread.currentThread();
                    seen.add(self.threadId() + " " + self.getId() + " " + new Thread(() -> {}).getName() + " "
                            + pooled.getName());
                });
            }
            Thread.sleep(1);
            assertThat(seen).containsExactly("1 1 Thread-0 pool-1-thread-1", "1 1 Thread-0 pool-1-thread-1");
            assertThat(Runtime.getRuntime().availableProcessors()).isEqualTo(2);
        });
    }

    @Test
    void shouldFollowClusterClockPlusSkew() {
        programs.passes(() -> {
            Thread.sleep(1_500);
            long expectedMs = scheduler().runtime().time().nowMs() - 7_000;
            long beforeNs = System.nanoTime();
            Task.current().process().setClockSkewNs(-7_000_000_000L);
            LongSupplier reference = System::currentTimeMillis;
            assertThat(List.of(
                            System.currentTimeMillis(),
                            reference.getAsLong(),
                            Instant.now().toEpochMilli(),
                            Clock.systemUTC().millis(),
                            InstantSource.system().millis(),
                            new Date().getTime(),
                            Calendar.getInstance().getTimeInMillis(),
                            new GregorianCalendar().getTimeInMillis()))
                    .containsOnly(expectedMs);
            assertThat(System.nanoTime()).isEqualTo(beforeNs + 1);
        });
    }

    @Test
    void shouldLetTimePassWhenThreadPolls() {
        programs.passes(() -> {
            long untilMs = System.currentTimeMillis() + 200;
            int reads = 0;
            while (System.currentTimeMillis() < untilMs) {
                reads++;
            }
            assertThat(reads).isPositive();
            AtomicInteger step = new AtomicInteger();
            start("stepper", () -> {
                for (int i = 0; i < 2; i++) {
                    Thread.sleep(100);
                    step.incrementAndGet();
                }
            });
            assertThat(elapsedMs(() -> {
                        while (step.get() < 1) {
                            Thread.yield();
                        }
                        while (step.get() < 2) {
                            Thread.onSpinWait();
                        }
                    }))
                    .isBetween(200L, 201L);
        });
    }

    @Test
    void shouldPassUncaughtExceptionToHandlerOfApplication() {
        programs.passes(() -> {
            List<String> handled = new ArrayList<>();
            Thread.setDefaultUncaughtExceptionHandler((thread, e) -> handled.add("default " + e.getMessage()));
            start("first", () -> {
                        throw new AssertionError("one");
                    })
                    .join();
            Thread second = start("second", () -> {
                throw new AssertionError("two");
            });
            second.setUncaughtExceptionHandler((thread, e) -> handled.add("own " + e.getMessage()));
            second.join();
            assertThat(handled).containsExactly("default one", "own two");
        });
    }

    @Test
    void shouldFailRunWhenExceptionIsUncaught() {
        assertThat(programs.fails(() -> start("worker", () -> {
                            throw new AssertionError("out of stock");
                        })
                        .join()))
                .contains("out of stock");
    }

    @Test
    void shouldChooseOrderOfThreadsBySeed() {
        Programs.Program race = () -> {
            StringBuilder order = new StringBuilder();
            for (String name : List.of("a", "b", "c")) {
                start(name, () -> order.append(name));
            }
            Thread.sleep(1);
            scheduler().run().reached("order-" + order);
        };
        Set<String> probes = new HashSet<>();
        for (int seed = 1; seed <= 8; seed++) {
            SeedResult result = programs.run(seed, race);
            assertThat(programs.run(seed, race)).isEqualTo(result);
            probes.addAll(result.probes());
        }
        assertThat(probes).filteredOn(probe -> probe.startsWith("order-")).hasSizeGreaterThan(2);
    }

    @Test
    @SuppressWarnings("LockOnNonEnclosingClassLiteral")
    void shouldNotShareMonitorsOfClassesAndStringsBetweenProcesses() {
        programs.passes(() -> {
            Programs.Program locked = () -> {
                Counter.pause(100, 1);
                synchronized (Counter.class) {
                    assertThat(Thread.holdsLock(Counter.class)).isTrue();
                    Counter.class.wait(100);
                }
                synchronized ("order".concat("-1").intern()) {
                    Thread.sleep(100);
                }
            };
            Task other = scheduler().startProcess("app-2").start("main", locked::run);
            assertThat(elapsedMs(() -> {
                        locked.run();
                        other.thread().join();
                    }))
                    .isEqualTo(300);
        });
    }

    @Test
    void shouldStartThreadWhileItsMonitorIsHeld() {
        programs.passes(() -> {
            CountDownLatch ran = new CountDownLatch(2);
            Thread thread = new Thread(ran::countDown);
            synchronized (thread) {
                for (int i = 0; i < 5; i++) {
                    start("bystander", Thread::yield);
                }
                thread.start();
                ran.countDown();
                assertThat(ran.await(1, TimeUnit.SECONDS)).isTrue();
            }
        });
    }

    @Test
    void shouldWaitForReferenceQueueInVirtualTime() {
        programs.passes(() -> {
            ReferenceQueue<Object> queue = new ReferenceQueue<>();
            Thread cleaner = start("cleaner", queue::remove);
            assertThat(elapsedMs(() -> assertThat(queue.remove(30_000)).isNull()))
                    .isEqualTo(30_000);
            assertThat(cleaner.getState()).isEqualTo(Thread.State.WAITING);
        });
    }
}
