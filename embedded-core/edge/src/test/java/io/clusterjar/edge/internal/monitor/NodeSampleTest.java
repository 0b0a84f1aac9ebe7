package io.clusterjar.edge.internal.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.internal.deployment.DiskSpace;
import io.clusterjar.internal.deployment.OperationalState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Checks the limits for disk space and for a blocked event loop. */
class NodeSampleTest {
    private static final long MIB = 1 << 20;

    @Test
    void shouldWarnOnceAboutALowDiskAndNotBeReadyOnAFullOne() {
        List<EdgeEvent> published = new CopyOnWriteArrayList<>();
        List<String> problems = new ArrayList<>();
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                Monitor monitor = new Monitor("shop", List.of(published::add), true)) {
            OperationalState state = OperationalState.of(Handles.server(redis.initialMaster()));
            NodeEvents events = new NodeEvents(monitor, "node-1");
            boolean low = false;
            for (long freeMib : new long[] {50, 49, 55, 0, 63}) {
                DiskSpace space = new DiskSpace(freeMib * MIB, 1000 * MIB);
                low = NodeSample.isLow(space, low);
                NodeSample sample = new NodeSample("node-1", "", 0, state.with(state.dataAgeMs(), space), null, low);
                events.update(sample);
                problems.add(
                        HealthReport.of(sample.problems(), Optional.empty()).toString());
            }
        }
        assertThat(problems)
                .containsExactly(
                        "ready",
                        "ready: node-1: the disk is almost full",
                        "ready: node-1: the disk is almost full",
                        "not ready: node-1: the disk is full",
                        "ready");
        assertThat(published)
                .extracting(EdgeEvent::type)
                .containsExactly(
                        EdgeEvent.Type.NODE_STARTED,
                        EdgeEvent.Type.DISK_LOW,
                        EdgeEvent.Type.DISK_LOW,
                        EdgeEvent.Type.DISK_OK);
    }

    @Test
    void shouldNotCallALargeDiskLowAboveOneGibibyte() {
        assertThat(NodeSample.isLow(new DiskSpace(1024 * MIB, 1_000_000 * MIB), false))
                .isFalse();
        assertThat(NodeSample.isLow(new DiskSpace(1023 * MIB, 1_000_000 * MIB), false))
                .isTrue();
    }

    @Test
    void shouldNotBeLiveAfterALongStallUnlessANodeMayBeLoading() {
        Duration limit = NodeWatcher.NOT_LIVE_AFTER;
        assertThat(NodeWatcher.stallProblem(NodeWatcher.NOT_READY_AFTER.minusMillis(1), false))
                .isEmpty();
        assertThat(NodeWatcher.stallProblem(limit.minusMillis(1), false).map(Problem::impact))
                .contains(Impact.NOT_READY);
        assertThat(NodeWatcher.stallProblem(limit, false).map(Problem::impact)).contains(Impact.NOT_LIVE);
        assertThat(NodeWatcher.stallProblem(limit, true).map(Problem::impact)).contains(Impact.NOT_READY);
    }
}
