package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClockStepEventTest {
    @Test
    void shouldReportEachStepOfTheWallClock(@TempDir Path directory) throws InterruptedException {
        RecordedEvents events = new RecordedEvents();
        try (EdgeSite site = EdgeSite.start(
                EdgeRedis.builder(directory).peers("10.0.0.1:6379").replicas(0).listener(events))) {
            site.nodes(0).get(0).clock().skew(Duration.ofSeconds(-90));
            assertThat(events.next(EdgeEvent.Type.CLOCK_STEPPED).message()).contains("stepped back by 90s");

            site.nodes(0).get(0).clock().skew(Duration.ofSeconds(-30));
            assertThat(events.next(EdgeEvent.Type.CLOCK_STEPPED).message()).contains("stepped forward by 60s");
        }
    }
}
