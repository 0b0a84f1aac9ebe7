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

    private final AtomicLong setMs = new AtomicLong();

    private LiveWorld world() {
        LiveWorld world = new LiveWorld("MachineClockTest", 42);
        world.time().machine = () -> System.currentTimeMillis() + setMs.get();
        return world;
    }

    /** Shifts the system clock, forces the periodic check, and returns the node's lead over the unshifted clock. */
    private long aheadMs(LiveWorld world, NodeHost node, long differenceMs) {
        setMs.set(differenceMs);
        ClusterTime time = world.time();
        if (time.nextLookNs != Long.MAX_VALUE) {
            time.nextLookNs = 0;
        }
        long shownMs;
        do {
            shownMs = world.<Long>call(node, () -> node.clock().nowMs());
        } while (time.nextLookNs == 0); // under load the check may need a retry
        return shownMs - System.currentTimeMillis();
    }

    @Test
    void shouldFollowWhenTheMachinesClockIsSet() {
        try (LiveWorld world = world()) {
            NodeHost node = world.host("a");
            long beforeNs = world.<Long>call(node, () -> node.clock().monotonicNs());

            assertThat(aheadMs(world, node, DAY_MS)).isCloseTo(DAY_MS, within(MINUTE_MS));
            assertThat(aheadMs(world, node, -DAY_MS)).isCloseTo(-DAY_MS, within(MINUTE_MS));

            long passedNs = world.<Long>call(node, () -> node.clock().monotonicNs()) - beforeNs;
            assertThat(passedNs).isBetween(0L, MINUTE_MS * 1_000_000);
        }
    }

    @Test
    void shouldNotGoBackAndForthWhenTheMachinesClockDoesByLittle() {
        try (LiveWorld world = world()) {
            NodeHost node = world.host("a");
            long epochNs = world.time().epochNs();
            for (long littleMs : new long[] {300, -300, 300}) {
                aheadMs(world, node, littleMs);
                assertThat(world.time().epochNs()).isEqualTo(epochNs);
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
                    time.speed(2);
                    time.speed(1);
                },
                time -> time.advance(Duration.ofMillis(1)),
                time -> time.advanceUntil(() -> true, Duration.ofMillis(1)));
        for (Consumer<ClusterTime> change : changes) {
            try (LiveWorld world = world()) {
                NodeHost node = world.host("a");
                change.accept(world.time());
                assertThat(aheadMs(world, node, DAY_MS)).isLessThan(MINUTE_MS);
            }
        }
    }
}
