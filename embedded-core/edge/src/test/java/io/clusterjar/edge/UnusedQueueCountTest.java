package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A start without the outbox reads the same number of events from the files as a node would load. */
class UnusedQueueCountTest {
    private static final String AOF = "outbox/node-1/appendonlydir/appendonly.aof.";

    private final OutboxFixture fixture = new OutboxFixture();

    @TempDir
    Path directory;

    @Test
    @Tag("slow")
    void shouldCountOnlyTheUndeliveredEventsWhenTheAofWasRewritten() throws InterruptedException {
        fixture.queueOffline(directory, 0, 5);
        try (EmbeddedRedis central =
                EmbeddedRedis.builder().engine(NodeEngine.EMBEDDED).start()) {
            try (EdgeRedis storage =
                    EdgeRedis.builder(directory.resolve("outbox")).start()) {
                storage.client().execute("BGREWRITEAOF");
                central.await().until("the rewrite ends", () -> Files.notExists(directory.resolve(AOF + "1.incr.aof")));
            }
            assertThat(health()).contains("has 5 undelivered events");

            try (EdgeRedis edge = fixture.machine(directory, OutboxFixture.upstream(central.node(0)))
                    .start()) {
                OutboxFixture.deliver(edge, 5, 7);
            }
        }
        fixture.queueOffline(directory, 7, 10);

        assertThat(health()).contains("has 3 undelivered events");
    }

    @Test
    void shouldCountTheEventsWhenAPowerCutHasLeftATornTail() throws IOException {
        fixture.queueOffline(directory, 0, 3);
        Files.write(directory.resolve(AOF + "1.incr.aof"), new byte[100], StandardOpenOption.APPEND);

        assertThat(health()).contains("has 3 undelivered events");
    }

    @Test
    void shouldWarnWithoutACountWhenTheManifestIsMissing() throws IOException {
        fixture.queueOffline(directory, 0, 3);
        Files.delete(directory.resolve(AOF + "manifest"));

        assertThat(health()).contains("may have undelivered events", "manifest");
    }

    private String health() {
        try (EdgeRedis edge = EdgeRedis.builder(directory).start()) {
            return edge.health().toString();
        }
    }
}
