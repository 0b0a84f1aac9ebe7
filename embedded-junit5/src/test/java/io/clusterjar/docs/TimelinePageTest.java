package io.clusterjar.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.LocalClient;
import io.clusterjar.Timeline;
import io.clusterjar.TimelineClient;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the snippet of docs/guides/tests/troubleshooting.md. */
class TimelinePageTest {
    @Test
    void shouldWriteCustomEventsToThePage(@TempDir Path directory) {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().startStepped(1);
                LocalClient client = cluster.client()) {
            Timeline timeline = cluster.timeline();
            timeline.note("checkout starts");

            TimelineClient.Operation set = timeline.client("shop").operation("SET order:42");
            client.set("order:42", "book");
            set.done("OK");

            timeline.violation("order 42 was charged twice", cluster.masterOf("order:42"));
            Path page = timeline.writeTo(directory.resolve("checkout"));

            assertThat(page).hasFileName("checkout.html");
            assertThat(directory.resolve("checkout.jsonl"))
                    .content()
                    .contains("checkout starts", "SET order:42", "order 42 was charged twice");
        }
    }
}
