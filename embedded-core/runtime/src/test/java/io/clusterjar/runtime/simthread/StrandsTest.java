package io.clusterjar.runtime.simthread;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.runtime.VirtualTimeRuntime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StrandsTest {
    private final VirtualTimeRuntime runtime = new VirtualTimeRuntime(42);
    private final SimThreads threads = runtime.threads();
    private final List<String> events = new ArrayList<>();

    @AfterEach
    void close() {
        runtime.close();
    }

    private void log(String event) {
        events.add(runtime.time().nowNs() / 1_000_000 + " " + event);
    }

    @Test
    void shouldSleepInVirtualTime() {
        threads.start("a", () -> {
            log("a begins");
            threads.sleep(Duration.ofHours(1));
            log("a ends");
        });
        runtime.advance(Duration.ofMinutes(59));
        assertThat(events).containsExactly("0 a begins");
        runtime.advance(Duration.ofMinutes(2));
        assertThat(events).containsExactly("0 a begins", "3600000 a ends");
    }

    @Test
    void shouldScheduleByDeadlineThenInFifoOrder() {
        for (String name : List.of("a", "b", "c")) {
            threads.start(name, () -> {
                for (int i = 1; i <= 2; i++) {
                    threads.sleep(Duration.ofMillis(name.equals("b") ? 5 : 10));
                    log(name + i);
                }
            });
        }
        runtime.advance(Duration.ofSeconds(1));
        assertThat(events).containsExactly("5 b1", "10 a1", "10 c1", "10 b2", "20 a2", "20 c2");
    }

    @Test
    void shouldWakeWhenAnotherThreadSatisfiesTheCondition() {
        threads.start("waits", () -> {
            boolean held = threads.await(() -> events.contains("30 done"), Duration.ofSeconds(1));
            log("held " + held);
        });
        threads.start("does", () -> {
            threads.sleep(Duration.ofMillis(30));
            log("done");
        });
        runtime.advance(Duration.ofSeconds(2));
        assertThat(events).containsExactly("30 done", "30 held true");
    }

    @Test
    void shouldGiveUpWaitingWhenTheConditionDoesNotHoldInTime() {
        threads.start("waits", () -> log("held " + threads.await(() -> false, Duration.ofMillis(70))));
        runtime.advance(Duration.ofSeconds(1));
        assertThat(events).containsExactly("70 held false");
    }

    @Test
    void shouldThrowOnTheWaitingThreadWhenItsConditionThrows() {
        threads.start("waits", () -> {
            try {
                threads.await(
                        () -> {
                            throw new IllegalStateException("no answer");
                        },
                        Duration.ofSeconds(1));
            } catch (IllegalStateException e) {
                log(e.getMessage());
            }
        });
        runtime.advance(Duration.ofSeconds(1));
        assertThat(events).containsExactly("0 no answer");
    }

    @Test
    void shouldWakeWhenASignalIsRaised() {
        Signal signal = threads.signal();
        threads.start("waits", () -> {
            log("raised " + signal.await(Duration.ofMillis(10)));
            log("raised " + signal.await(Duration.ofMillis(10)));
        });
        runtime.after(Duration.ofMillis(4), signal::raise);
        runtime.advance(Duration.ofSeconds(1));
        assertThat(events).containsExactly("4 raised true", "14 raised false");
    }

    @Test
    void shouldStaySignalledWhenRaisedBeforeAnybodyWaits() {
        Signal signal = threads.signal();
        signal.raise();
        threads.start("waits", () -> log("raised " + signal.await(Duration.ofMillis(10))));
        runtime.advance(Duration.ofSeconds(1));
        assertThat(events).containsExactly("0 raised true");
    }

    @Test
    void shouldAdvanceTimeWhenTheOwnerThreadWaits() {
        Signal signal = threads.signal();
        runtime.after(Duration.ofMillis(4), signal::raise);
        assertThat(signal.await(Duration.ofSeconds(1))).isTrue();
        log("went on");
        threads.sleep(Duration.ofMillis(6));
        log("slept");
        assertThat(events).containsExactly("4 went on", "10 slept");
    }

    @Test
    void shouldSleepWhenASimulatedThreadAdvancesTheClock() {
        threads.start("a", () -> {
            runtime.time().advance(Duration.ofMillis(10));
            log("a");
        });
        threads.start("b", () -> {
            threads.sleep(Duration.ofMillis(5));
            log("b");
        });
        runtime.advance(Duration.ofSeconds(1));
        assertThat(events).containsExactly("5 b", "10 a");
    }

    @Test
    void shouldJoinAThread() {
        SimThread a = threads.start("a", () -> threads.sleep(Duration.ofMillis(10)));
        threads.start("b", () -> log("joined " + a.join(Duration.ofSeconds(1))));
        runtime.advance(Duration.ofSeconds(1));
        assertThat(events).containsExactly("10 joined true");
        assertThat(a.isDone()).isTrue();
        assertThat(a.failure()).isEmpty();
    }

    @Test
    void shouldThrowFromAdvanceWhenAThreadFails() {
        threads.start("clumsy", () -> {
            threads.sleep(Duration.ofMillis(10));
            throw new IllegalArgumentException("dropped it");
        });
        assertThatThrownBy(() -> runtime.advance(Duration.ofSeconds(1)))
                .isInstanceOf(SimThreadFailedException.class)
                .hasMessageContaining("clumsy")
                .hasRootCauseMessage("dropped it");
        assertThat(runtime.time().nowNs()).isEqualTo(10_000_000);
        runtime.advance(Duration.ofSeconds(1)); // the failure is thrown only once
    }

    @Test
    void shouldNotifyTheListenerWhenAThreadFails() {
        threads.onFailure((name, failure) -> log(name + ": " + failure.getMessage()));
        threads.start("clumsy", () -> {
            throw new AssertionError("dropped it");
        });
        runtime.advance(Duration.ofSeconds(1));
        assertThat(events).containsExactly("0 clumsy: dropped it");
    }

    @Test
    void shouldUnwindThreadsOnClose() {
        SimThread sleeper = threads.start("sleeper", () -> {
            try {
                threads.sleep(Duration.ofDays(1));
                log("never");
            } catch (RuntimeException e) {
                log("never either");
            } finally {
                log("cleans up, alive " + !runtime.hosts().isEmpty());
            }
        });
        SimThread notStarted = threads.start("unborn", () -> log("never"));
        runtime.createHost("node");
        runtime.advance(Duration.ofMillis(1));
        threads.start("late", () -> log("never"));
        runtime.close();
        assertThat(events).containsExactly("0 never", "1 cleans up, alive true");
        assertThat(sleeper.isDone()).isTrue();
        assertThat(notStarted.isDone()).isTrue();
        assertThat(sleeper.thread().isAlive() && !joined(sleeper.thread())).isFalse();
        assertThat(threads.alive()).isEmpty();
    }

    private static boolean joined(Thread thread) {
        try {
            thread.join(5_000);
            return !thread.isAlive();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Test
    void shouldStopAThreadThatCatchesTheStopError() {
        SimThread looping = threads.start("stubborn", () -> {
            while (true) {
                try {
                    threads.sleep(Duration.ofMillis(1));
                } catch (SimThreadStopError e) {
                    log("no");
                }
            }
        });
        runtime.advance(Duration.ofMillis(3));
        runtime.close();
        assertThat(joined(looping.thread())).isTrue();
        assertThat(events).hasSizeLessThan(2_000);
    }

    @Test
    void shouldCloseWhenAThreadCatchesEveryThrowable() {
        SimThread swallowing = threads.start("deaf", () -> {
            while (true) {
                try {
                    threads.sleep(Duration.ofMillis(1));
                } catch (Throwable e) {
                    log("no");
                }
            }
        });
        runtime.advance(Duration.ofMillis(3));

        runtime.close();

        assertThat(swallowing.isDone()).isTrue();
        assertThat(events).hasSizeLessThan(3_000);
        assertThat(swallowing.thread().isDaemon()).isTrue();
    }

    @Test
    void shouldRejectAForeignThread() throws InterruptedException {
        List<String> errors = new ArrayList<>();
        Thread foreignThread = new Thread(
                () -> {
                    try {
                        runtime.inspect(() -> "never");
                    } catch (IllegalStateException e) {
                        errors.add(e.getMessage());
                    }
                },
                "stranger");

        foreignThread.start();
        foreignThread.join();

        assertThat(errors)
                .singleElement(org.assertj.core.api.InstanceOfAssertFactories.STRING)
                .startsWith("Thread stranger is not part of the simulation")
                .contains("run.thread(name, body)");
    }

    @Test
    void shouldReportStackTracesWhenAThreadBlocksInRealTime() {
        threads.setStuckLimits(new SimThreads.StuckLimits(200, 60_000));
        CountDownLatch never = new CountDownLatch(1);
        threads.start("other", () -> threads.sleep(Duration.ofHours(1)));
        SimThread stuck = threads.start("stuck", () -> awaitForReal(never));
        assertThatThrownBy(() -> runtime.advance(Duration.ofSeconds(1)))
                .isInstanceOf(SimThreadStuckException.class)
                .hasMessageContaining("Simulated thread stuck blocked for")
                .hasMessageContaining("StrandsTest.awaitForReal")
                .hasMessageContaining(
                        "simulated thread other is waiting at io.clusterjar.runtime.simthread.StrandsTest");
        assertThat(joined(stuck.thread())).isTrue();
    }

    @Test
    void shouldRejectAnAbandonedThreadThatResumes() {
        threads.setStuckLimits(new SimThreads.StuckLimits(200, 60_000));
        List<String> late = new ArrayList<>();
        CountDownLatch never = new CountDownLatch(1);
        SimThread stuck = threads.start("stuck", () -> {
            awaitForReal(never);
            try {
                runtime.call(runtime.createHost("x"), () -> "never");
            } catch (IllegalStateException e) {
                late.add("refused");
            }
        });
        assertThatThrownBy(() -> runtime.advance(Duration.ofSeconds(1))).isInstanceOf(SimThreadStuckException.class);
        assertThat(joined(stuck.thread())).isTrue();
        assertThat(late).containsExactly("refused");
    }

    private static void awaitForReal(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void shouldRejectCloseFromASimulatedThread() {
        threads.start("rash", runtime::close);
        assertThatThrownBy(() -> runtime.advance(Duration.ofSeconds(1)))
                .isInstanceOf(SimThreadFailedException.class)
                .hasRootCauseMessage("Cannot close the deployment from a simulated thread");
    }
}
