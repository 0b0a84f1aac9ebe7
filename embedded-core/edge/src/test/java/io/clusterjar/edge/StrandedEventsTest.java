package io.clusterjar.edge;

import static io.clusterjar.edge.OutboxFixture.OFFLINE;
import static io.clusterjar.edge.OutboxFixture.add;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.edge.internal.monitor.Monitor;
import io.clusterjar.edge.internal.monitor.StopAdvice;
import io.clusterjar.edge.internal.remote.RemoteMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The queue of a machine that is removed, or that starts without its outbox. */
class StrandedEventsTest {
    private final OutboxFixture fixture = new OutboxFixture();

    @TempDir
    Path directory;

    private static Long eventsInStatus(EdgeRedis edge) {
        return new RemoteMachine(Upstream.at("127.0.0.1", edge.port()))
                .status()
                .machines()
                .get(0)
                .outboxEvents();
    }

    @Test
    void shouldReportAndKeepTheQueueWhenTheOutboxOptionsAreMissing() {
        fixture.queueOffline(directory, 0, 3);

        try (EdgeRedis edge = EdgeRedis.builder(directory).start()) {
            assertThat(edge.health().toString()).startsWith("ready: ").contains("3 undelivered events", "no outbox");
            assertThat(edge.health().reasonCodes()).containsExactly("MISCONFIGURED");
            assertThat(eventsInStatus(edge)).isEqualTo(3);
        }
        try (EdgeRedis edge = fixture.machine(directory, OFFLINE).start()) {
            assertThat(edge.outbox().pending()).isEqualTo(3);
        }
    }

    @Test
    void shouldReportNothingWhenTheQueueIsAbsentOrEmpty() {
        EdgeRedis.builder(directory).start().close();
        assertThat(directory.resolve("outbox")).doesNotExist();
        fixture.queueOffline(directory, 0, 0);

        try (EdgeRedis edge = EdgeRedis.builder(directory).start()) {
            assertThat(edge.health().reasons()).isEmpty();
            assertThat(eventsInStatus(edge)).isNull();
        }
    }

    @Test
    void shouldStartAndKeepTheFilesWhenTheUnusedQueueIsDamaged() throws IOException {
        fixture.queueOffline(directory, 0, 3);
        Path aof = directory.resolve("outbox/node-1/appendonlydir/appendonly.aof.1.incr.aof");
        String damaged = Files.readString(aof, ISO_8859_1).replaceFirst("events", "evenTs");
        Files.writeString(aof, damaged, ISO_8859_1);

        try (EdgeRedis edge = EdgeRedis.builder(directory).start()) {
            assertThat(edge.health().toString()).startsWith("ready: ").contains("cannot be read", "checksum");
        }
        assertThat(Files.readString(aof, ISO_8859_1)).isEqualTo(damaged);
    }

    @Test
    void shouldNotReportAnEmptyQueueWhenTheOutboxCannotStart() throws IOException {
        Files.createDirectories(directory.resolve("outbox/node-1/.lock"));

        try (EdgeRedis edge = fixture.machine(directory, OFFLINE).start()) {
            assertThat(eventsInStatus(edge)).isNull();
        }
    }

    @Test
    @Tag("long")
    void shouldAdviseAgainstAStopUntilARemovedMachineHasDelivered() {
        try (EmbeddedRedis central =
                        EmbeddedRedis.builder().config("maxmemory", "1").start();
                EdgeSite site = EdgeSite.start(fixture.machine(directory, OutboxFixture.upstream(central.node(0)))
                        .replicas(0)
                        .peers("127.0.0.1:6379", "127.0.0.1:6380"))) {
            EdgeRedis leaving = site.machine(1);
            Monitor monitor = leaving.machine().monitor();
            String peer = "127.0.0.1:" + leaving.port();
            add(leaving, 0, 3);
            for (String key : new String[] {"a", "b"}) { // one in each shard; these events move with their slots
                leaving.client().withEvent(Map.of("n", "9")).incr(key);
            }

            site.machine(0).removeMachine(peer);

            central.await().untilAsserted(() -> {
                assertThat(fixture.log).anyMatch(line -> line.contains(peer + ". Its outbox has 3 undelivered events"));
                assertThat(leaving.health().toString()).contains("was removed", "Keep it running");
                assertThat(leaving.health().reasonCodes()).doesNotContain("WRONG_DIRECTORY");
                assertThat(monitor.stopAdvice().text()).contains("3 undelivered events");
            });

            central.node(0).execute("CONFIG", "SET", "maxmemory", "0");
            central.await().until("it can stop", () -> monitor.stopAdvice().equals(StopAdvice.SAFE));
            assertThat(leaving.outbox().pending()).isZero();
            site.machine(0).removeMachine(peer);
            leaving.close();
            site.machine(0).removeMachine(peer);

            fixture.awaitLog(central, "cannot be counted");
            assertThat(fixture.log)
                    .filteredOn(line -> line.startsWith("removed"))
                    .hasSize(2);
        }
    }
}
