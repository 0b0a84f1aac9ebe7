package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.runtime.virtualnet.SkipPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks when timers run after a stall. The clock is frozen, and a stall is a jump that the detector counts. */
class StalledTimersTest {
    private static final long MS = 1_000_000;
    private static final long TOLERANCE_MS = 25;
    private static final long STALL_MS = 120;

    private final List<String> events = new ArrayList<>();

    private static RealTimeRuntime startFrozen(int loops) {
        RealTimeRuntime runtime = new RealTimeRuntime("StalledTimersTest", 42, loops);
        runtime.time().freeze();
        runtime.time().advance(Duration.ofHours(1)); // applies any real stall of the start
        return runtime;
    }

    /** Schedules timers, stalls, and then lets a second pass. */
    private static void stallAfter(RealTimeRuntime runtime, Runnable scheduling) {
        ClusterTime time = runtime.time();
        runtime.atSafepoint(() -> {
            time.stalls.onSpeedChange(time.nowNs(), 1);
            jump(runtime, TOLERANCE_MS);
            scheduling.run();
            jump(runtime, STALL_MS);
            time.stalls.onSpeedChange(time.nowNs(), 0);
        });
        time.advance(Duration.ofSeconds(1));
    }

    private static void jump(RealTimeRuntime runtime, long durationMs) {
        runtime.loops().forEach(EventLoop::updateTime);
        runtime.time().jumpTo(runtime.time().nowNs() + durationMs * MS);
        runtime.loops().forEach(EventLoop::updateTime);
    }

    private Runnable recording(RealTimeRuntime runtime, String name) {
        long startNs = runtime.time().nowNs();
        return () -> events.add(name + " at " + (runtime.time().nowNs() - startNs) / MS);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void shouldKeepTheSpacingOfHeartbeatsWhenTheJvmStalls(int loops) {
        try (RealTimeRuntime runtime = startFrozen(loops)) {
            Timers a = runtime.createHost("a").timers().heartbeat();
            Timers b = runtime.createHost("b").timers().heartbeat();
            Timers c = runtime.createHost("c").timers().heartbeat();

            stallAfter(runtime, () -> {
                a.after(20, recording(runtime, "a"));
                b.after(5, recording(runtime, "b"));
                c.after(100, recording(runtime, "c"));
            });

            assertThat(events).containsExactly("b at 125", "a at 140", "c at 220");
        }
    }

    @Test
    void shouldDeliverAHeartbeatsMessageFirstWhenTheNextHeartbeatIsAlsoDue() {
        try (RealTimeRuntime runtime = startFrozen(1)) {
            NodeHost a = runtime.createHost("a");
            NodeHost b = runtime.createHost("b");

            runtime.atSafepoint(() -> {
                a.timers().heartbeat().after(1, () -> a.loop().submit(b.loop(), () -> events.add("request")));
                b.timers().heartbeat().after(10, () -> events.add("tick"));
                jump(runtime, TOLERANCE_MS);
                runtime.time().unfreeze();
            });

            assertThat(runtime.await(() -> events.size() == 2, Duration.ofMinutes(1), Duration.ZERO))
                    .isTrue();
            assertThat(events).containsExactly("request", "tick");
        }
    }

    @Test
    void shouldKeepOtherDeadlinesWhenTheJvmStalls() {
        try (RealTimeRuntime runtime = startFrozen(1)) {
            NodeHost node = runtime.createHost("a");
            EventLoop loop = node.loop();

            stallAfter(runtime, () -> {
                node.timers().heartbeat().after(110, recording(runtime, "cron"));
                node.timers().after(115, recording(runtime, "timeout"));
                loop.schedule(loop.nowNs() + 150 * MS, SkipPolicy.POSTPONE, recording(runtime, "packet"));
            });

            assertThat(events).containsExactly("timeout at 120", "packet at 150", "cron at 230");
        }
    }

    @Test
    void shouldRunHeartbeatsWhenEveryIterationStalls() {
        try (RealTimeRuntime runtime = startFrozen(1)) {
            NodeHost node = runtime.createHost("a");

            stallAfter(runtime, () -> {
                node.timers().heartbeat().after(4 * TOLERANCE_MS, recording(runtime, "cron"));
                for (int i = 0; i < 10; i++) {
                    jump(runtime, STALL_MS);
                    node.loop().runIteration();
                }
            });

            assertThat(events).containsExactly("cron at " + 5 * STALL_MS);
        }
    }

    @Test
    void shouldPostponeNothingWhenStallsAreExposed() {
        try (RealTimeRuntime runtime = startFrozen(1)) {
            Timers timers = runtime.createHost("a").timers().heartbeat();

            stallAfter(runtime, () -> {
                runtime.time().exposeStallsAfter(Duration.ZERO);
                jump(runtime, TOLERANCE_MS); // the next check disables the detector
                timers.after(70, recording(runtime, "cron"));
            });

            assertThat(events).containsExactly("cron at 120");
        }
    }
}
