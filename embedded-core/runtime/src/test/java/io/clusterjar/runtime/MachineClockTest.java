package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests a node's wall clock when the system clock is adjusted. */
class MachineClockTest {
    private static final long DAY_MS = 86_400_000;
    private static final long MINUTE_MS = 60_000;

    private final AtomicLong shiftMs = new AtomicLong();

    private RealTimeRuntime newRuntime() {
        RealTimeRuntime runtime = new RealTimeRuntime("MachineClockTest", 42);
        runtime.time().systemClock = () -> System.currentTimeMillis() + shiftMs.get();
        return runtime;
    }

    /** Shifts the system clock, forces the periodic check, and returns the node's lead over the unshifted clock. */
    private long aheadMs(RealTimeRuntime runtime, NodeHost node, long differenceMs) {
        ClusterTime time = runtime.time();
        synchronized (time) { // excludes a check that has read the old shift
            shiftMs.set(differenceMs);
            if (time.nextSyncNs != Long.MAX_VALUE) {
                time.nextSyncNs = 0;
            }
        }
        boolean checked;
        long nodeMs;
        do { // Under load, the check may need a retry. Only a call that starts after it shows its result.
            synchronized (time) {
                checked = time.nextSyncNs != 0;
            }
            nodeMs = runtime.<Long>call(node, () -> node.clock().nowMs());
        } while (!checked);
        return nodeMs - System.currentTimeMillis();
    }

    @Test
    void shouldFollowWhenTheMachinesClockIsSet() {
        try (RealTimeRuntime runtime = newRuntime()) {
            NodeHost node = runtime.createHost("a");
            long beforeNs = runtime.<Long>call(node, () -> node.clock().monotonicNs());

            assertThat(aheadMs(runtime, node, DAY_MS)).isCloseTo(DAY_MS, within(MINUTE_MS));
            assertThat(aheadMs(runtime, node, -DAY_MS)).isCloseTo(-DAY_MS, within(MINUTE_MS));

            long passedNs = runtime.<Long>call(node, () -> node.clock().monotonicNs()) - beforeNs;
            assertThat(passedNs).isBetween(0L, MINUTE_MS * 1_000_000);
        }
    }

    @Test
    void shouldKeepHeartbeatTimeWhenTheMachinesClockIsSet() {
        try (RealTimeRuntime runtime = newRuntime()) {
            NodeHost node = runtime.createHost("a");

            aheadMs(runtime, node, DAY_MS);

            assertThat(runtime.<Long>call(node, () -> node.clock().heartbeat().nowMs()))
                    .isCloseTo(System.currentTimeMillis(), within(MINUTE_MS));
        }
    }

    @Test
    void shouldKeepSteadyTimeWhenTheMachinesClockIsSet() {
        try (RealTimeRuntime runtime = newRuntime()) {
            NodeHost node = runtime.createHost("a");
            runtime.call(node, () -> node.clock().steady());

            assertThat(aheadMs(runtime, node, -DAY_MS)).isCloseTo(-DAY_MS, within(MINUTE_MS));
            assertThat(runtime.<Long>call(node, () -> node.clock().steady().nowMs()))
                    .isCloseTo(System.currentTimeMillis(), within(MINUTE_MS));
        }
    }

    @Test
    void shouldFollowAgainWhenItHasRejoinedTheMachinesClock() {
        try (RealTimeRuntime runtime = newRuntime()) {
            NodeHost node = runtime.createHost("a");
            runtime.time().advance(Duration.ofHours(1));

            runtime.time().rejoinSystemClock();

            assertThat(aheadMs(runtime, node, DAY_MS)).isCloseTo(DAY_MS, within(MINUTE_MS));
        }
    }

    @Test
    void shouldIgnoreSmallSystemClockAdjustments() {
        try (RealTimeRuntime runtime = newRuntime()) {
            NodeHost node = runtime.createHost("a");
            long epochNs = runtime.time().epochNs();
            for (long smallShiftMs : new long[] {300, -300, 300}) {
                aheadMs(runtime, node, smallShiftMs);
                assertThat(runtime.time().epochNs()).isEqualTo(epochNs);
            }
        }
    }

    @Test
    void shouldKeepItsOwnTimeWhenATestHasChangedIt() {
        List<Consumer<ClusterTime>> changes = List.of(
                time -> {
                    time.freeze();
                    time.unfreeze();
                },
                time -> {
                    time.setSpeed(2);
                    time.setSpeed(1);
                },
                time -> time.advance(Duration.ofMillis(1)),
                time -> time.advanceUntil(() -> true, Duration.ofMillis(1)));
        for (Consumer<ClusterTime> change : changes) {
            try (RealTimeRuntime runtime = newRuntime()) {
                NodeHost node = runtime.createHost("a");
                change.accept(runtime.time());
                assertThat(aheadMs(runtime, node, DAY_MS)).isLessThan(MINUTE_MS);
            }
        }
    }
}
