package io.clusterjar.edge.internal.monitor;

import static io.clusterjar.edge.internal.monitor.EventLimiter.BURST;
import static io.clusterjar.edge.internal.monitor.EventLimiter.REFILL_NS;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.edge.EdgeEvent;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EventLimiterTest {
    private final List<String> delivered = new ArrayList<>();
    private final EventLimiter limiter = new EventLimiter(event -> delivered.add(event.message()));

    private void offer(EdgeEvent.Type type, String node, long nowNs) {
        limiter.offer(new EdgeEvent(Instant.EPOCH, "shop", Optional.of(node), type, Level.INFO, type.name()), nowNs);
    }

    private void flap(int times, long nowNs) {
        for (int i = 0; i < times; i++) {
            offer(EdgeEvent.Type.LINK_UP, "node-1", nowNs);
            offer(EdgeEvent.Type.LINK_DOWN, "node-1", nowNs);
        }
    }

    @Test
    void shouldDeliverTheLatestStateWithACountWhenALinkFlaps() {
        flap(50, 0);
        limiter.deliverDue(REFILL_NS - 1);
        assertThat(delivered).hasSize(BURST);

        limiter.deliverDue(REFILL_NS);
        limiter.deliverDue(10 * REFILL_NS);
        assertThat(delivered).hasSize(BURST + 1).endsWith("LINK_DOWN (similar events suppressed: 89)");
    }

    @Test
    void shouldNotSuppressOtherNodesAndSubjects() {
        flap(50, 0);
        offer(EdgeEvent.Type.LINK_DOWN, "node-2", 0);
        offer(EdgeEvent.Type.DISK_FAILED, "node-1", 0);
        assertThat(delivered).hasSize(BURST + 2).endsWith("LINK_DOWN", "DISK_FAILED");
    }

    @Test
    void shouldAllowOneBurstAfterALongQuietPeriod() {
        flap(BURST / 2, 0);
        flap(50, 1000 * REFILL_NS);
        assertThat(delivered).hasSize(2 * BURST);
    }
}
