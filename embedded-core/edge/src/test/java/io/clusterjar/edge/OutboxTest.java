package io.clusterjar.edge;

import static io.clusterjar.RequestPattern.command;
import static io.clusterjar.edge.OutboxFixture.OFFLINE;
import static io.clusterjar.edge.OutboxFixture.PATIENCE;
import static io.clusterjar.edge.OutboxFixture.STREAM;
import static io.clusterjar.edge.OutboxFixture.add;
import static io.clusterjar.edge.OutboxFixture.deliver;
import static io.clusterjar.edge.OutboxFixture.drain;
import static io.clusterjar.edge.OutboxFixture.range;
import static io.clusterjar.edge.OutboxFixture.received;
import static io.clusterjar.edge.OutboxFixture.upstream;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.RequestFault;
import io.clusterjar.edge.internal.outbox.OutboxService;
import io.clusterjar.edge.internal.outbox.OutboxSettings;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.util.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The outbox's API, limits and local storage. */
class OutboxTest {
    private final OutboxFixture fixture = new OutboxFixture();
    private final EmbeddedRedis server = EmbeddedRedis.builder().start();
    private final ClusterNode master = server.initialMaster();

    @TempDir
    Path directory;

    @AfterEach
    void closeServer() {
        server.close();
    }

    @Test
    void shouldDeliverAnEvent() throws InterruptedException {
        Upstream central = upstream(master);
        try (EdgeRedis edge =
                EdgeRedis.builder(directory).outbox(central, "events:shop-1").start()) {
            edge.outbox().add(Map.of("item", "tea", "cents", "250"));
        }
        try (EdgeRedis edge =
                EdgeRedis.builder(directory).outbox(central, "events:shop-1").start()) {
            drain(edge);
        }
        assertThat(master.execute("XLEN", "events:shop-1")).isEqualTo(1L);
        assertThat(master.execute("XRANGE", "events:shop-1", "-", "+").toString())
                .contains("item, tea", "cents, 250");
    }

    @Test
    void shouldKeepTheOrderOfEachThread() throws InterruptedException {
        try (EdgeRedis edge = fixture.machine(directory, upstream(master)).start()) {
            CompletableFuture<Void> other = CompletableFuture.runAsync(() -> add(edge, 50, 100));
            add(edge, 0, 50);
            other.join();
            drain(edge);
            assertThat(edge.outbox().pending()).isZero();
        }
        assertThat(received(master)).filteredOn(n -> n < 50).isEqualTo(range(0, 50));
        assertThat(received(master)).filteredOn(n -> n >= 50).isEqualTo(range(50, 100));
        assertThat(fixture.log).isEmpty();
    }

    @Test
    @Tag("slow")
    void shouldDeliverFromEachMachineOfAClusterWhenItsNodesAreDown() throws InterruptedException {
        try (EdgeSite site =
                EdgeSite.start(fixture.machine(directory, upstream(master)).peers("a:6379", "b:6379", "c:6379"))) {
            site.nodes(0).forEach(ClusterNode::crash);
            for (int machine = 0; machine < 3; machine++) {
                deliver(site.machine(machine), machine, machine + 1);
            }
        }
        assertThat(received(master)).isEqualTo(range(0, 3));
    }

    @Test
    void shouldUseOneConnectionWhenEachEventHasItsOwnThread() throws InterruptedException {
        try (EdgeRedis edge = fixture.machine(directory, OFFLINE).start()) {
            for (int i = 0; i < 20; i++) {
                Thread request = new Thread(() -> add(edge, 0, 1));
                request.start();
                request.join();
            }
            assertThat(edge.outbox().pending()).isEqualTo(20);
            String clients = (String) edge.outbox().service().node().execute("CLIENT", "LIST");
            assertThat(clients.lines()).hasSizeLessThan(5);
        }
    }

    /** Each fsync of the outbox ends a batch with a checksum. */
    @Tag("slow")
    @Test
    void shouldShareFsyncsBetweenConcurrentCalls() throws IOException {
        try (EdgeRedis edge = fixture.machine(directory, OFFLINE).start()) {
            try (Fault _ = edge.outbox().service().node().disk().slow(Duration.ofMillis(200));
                    ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                range(0, 64).forEach(n -> threads.execute(() -> add(edge, n, n + 1)));
            }
            assertThat(edge.outbox().pending()).isEqualTo(64);
        }

        Path aof = directory.resolve("outbox/node-1/appendonlydir/appendonly.aof.1.incr.aof");
        assertThat(Files.readAllLines(aof))
                .filteredOn(line -> line.startsWith("#cj1"))
                .hasSizeBetween(1, 32);
    }

    @Test
    void shouldQueueAnEventWhenTheCallerIsInterrupted() throws InterruptedException {
        try (EdgeRedis edge = fixture.machine(directory, upstream(master)).start()) {
            Thread.currentThread().interrupt();
            try {
                add(edge, 0, 1);
            } finally {
                assertThat(Thread.interrupted()).isTrue();
            }
            deliver(edge, 1, 2);
        }
        assertThat(received(master)).isEqualTo(range(0, 2));
    }

    @Test
    void shouldAcceptEventsAtTheLimitsAndRejectLargerOnes() throws InterruptedException {
        byte[] largest = new byte[OutboxService.MAX_EVENT_BYTES - 1];
        largest[7] = (byte) 0xe9;
        Map<String, String> widest = new HashMap<>();
        range(0, OutboxService.MAX_EVENT_FIELDS).forEach(n -> widest.put("f" + n, ""));
        try (EdgeRedis edge = fixture.machine(directory, upstream(master)).start();
                LocalClient client = master.client()) {
            Outbox outbox = edge.outbox();
            outbox.addBytes(Map.of("a", largest));
            outbox.add(widest);
            widest.put("one more", "");

            assertThatIllegalArgumentException()
                    .isThrownBy(() -> outbox.addBytes(Map.of("ab", largest)))
                    .withMessageContaining("262145 bytes");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> outbox.add(widest))
                    .withMessageContaining("1001 fields");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> outbox.add(Map.of()))
                    .withMessageContaining("0 fields");
            drain(edge);
            List<?> entries = (List<?>)
                    client.executeBytes(Bytes.utf8("XRANGE"), Bytes.utf8(STREAM), Bytes.utf8("-"), Bytes.utf8("+"));
            assertThat(entries).hasSize(2);
            assertThat(((List<?>) ((List<?>) entries.get(0)).get(1)).get(1)).isEqualTo(largest);
        }
    }

    @ParameterizedTest
    @TieredSource(value = "true", addsSlow = "false")
    void shouldRefuseEventsWhenFullAlsoAfterARestart(boolean limitsBytes) throws InterruptedException {
        fixture.queueOffline(directory, 0, 2);
        Fault cut = server.network().isolate(master, Cut.RESET);
        try (EdgeRedis edge = fixture.machine(directory, upstream(master))
                .outboxLimit(limitsBytes ? 100 : 3, limitsBytes ? 6 : 100)
                .start()) {
            add(edge, 2, 3);
            assertThatThrownBy(() -> add(edge, 9, 10))
                    .isInstanceOf(OutboxFullException.class)
                    .hasMessageContaining("is full with 3 events and 6 bytes");
            assertThat(edge.health().reasons()).anyMatch(reason -> reason.contains("is full"));
            assertThat(edge.outbox().awaitDelivery(Duration.ZERO)).isFalse();

            cut.close();
            drain(edge);
            deliver(edge, 3, 6);
            server.await()
                    .untilAsserted(
                            () -> assertThat(edge.health().reasons()).noneMatch(reason -> reason.contains("outbox")));
        }
        assertThat(received(master)).isEqualTo(range(0, 6));
    }

    @Test
    @Tag("slow")
    void shouldRefuseEventsButKeepDeliveringWhenMemoryIsShort() throws InterruptedException {
        Fault cut = server.network().isolate(master, Cut.RESET);
        try (EdgeRedis edge = fixture.machine(directory, upstream(master)).start()) {
            add(edge, 0, 3);
            fixture.awaitLog(server, "cannot deliver");
            edge.outbox().service().node().execute("CONFIG", "SET", "maxmemory", "1");
            assertThatThrownBy(() -> add(edge, 9, 10))
                    .isInstanceOf(OutboxFullException.class)
                    .hasMessageContaining("Raise -Xmx");
            cut.close();
            drain(edge);
        }
        assertThat(received(master)).isEqualTo(range(0, 3));
    }

    @Tag("slow")
    @Test
    void shouldReportAnAddressUntilItHasAnsweredWhenTheQueueIsEmpty() {
        master.execute("CONFIG", "SET", "requirepass", "secret");
        try (EdgeRedis edge = fixture.machine(directory, upstream(master)).start()) {
            fixture.awaitLog(server, "requires a password");
            assertThat(edge.health().isReady()).isTrue();
            assertThat(edge.health().reasonCodes()).containsExactly("OUTBOX_UNDELIVERED");

            master.execute("CONFIG", "SET", "requirepass", "");
            server.await().until("it is healthy", () -> edge.health().reasons().isEmpty());
        }
        try (EdgeRedis edge = fixture.machine(directory, OFFLINE).start()) {
            server.await()
                    .until(
                            "it reports the new address",
                            () -> edge.health().reasonCodes().contains("OUTBOX_UNDELIVERED"));
        }
    }

    @Test
    void shouldEndABatchAtItsSizeLimit() throws InterruptedException {
        try (EdgeRedis edge = fixture.machine(directory, OFFLINE).start()) {
            range(0, 3).forEach(n -> edge.outbox().addBytes(Map.of("a", new byte[128 * 1024 - 1])));
        }
        try (EdgeRedis edge = fixture.machine(directory, upstream(master)).start()) {
            drain(edge);
        }
        assertThat(master.execute("XLEN", STREAM)).isEqualTo(3L);
        assertThat(master.execute("HGET", OutboxSettings.cursorsKey(STREAM), "calls"))
                .isEqualTo("2");
    }

    @Test
    void shouldRejectInvalidOptions() {
        EdgeRedisBuilder builder = EdgeRedis.builder(directory);
        assertThatIllegalArgumentException().isThrownBy(() -> builder.outbox(OFFLINE, ""));
        assertThatIllegalArgumentException().isThrownBy(() -> builder.outbox(OFFLINE, "a{}b"));
        assertThatIllegalArgumentException().isThrownBy(() -> builder.outboxLimit(0, 1));
        assertThatIllegalArgumentException().isThrownBy(() -> builder.outboxLimit(1, 0));
        assertThatIllegalArgumentException().isThrownBy(() -> builder.outboxWaitForReplicas(-1));
        try (EdgeRedis edge = builder.start()) {
            assertThatThrownBy(edge::outbox).hasMessageContaining("has no outbox");
        }
        assertThatIllegalArgumentException()
                .isThrownBy(builder.outboxWaitForFsync(true)::start)
                .withMessageContaining("need outbox(");
        assertThatIllegalArgumentException()
                .isThrownBy(builder.outbox(OFFLINE.tls(directory.resolve("missing.crt")), STREAM)::start)
                .withMessageContaining("missing.crt");
        builder.outbox(OFFLINE, STREAM).start().close(); // the failed start has released both directories
    }

    @ParameterizedTest
    @ValueSource(strings = {"events", "{shop}:events", "a{b", "größe"})
    void shouldKeepTheCursorsInTheSlotOfTheStream(String stream) {
        assertThat(Slots.slotOf(Bytes.utf8(OutboxSettings.cursorsKey(stream))))
                .isEqualTo(Slots.slotOf(Bytes.utf8(stream)));
    }

    @Test
    @Tag("slow")
    void shouldCloseAndKeepTheEventsWhenTheCentralServerHangs() throws InterruptedException {
        RequestFault hang = server.when(command("EVAL").nth(1)).delay(Duration.ofHours(1));
        Outbox outbox;
        try (EdgeRedis edge = fixture.machine(directory, upstream(master)).start()) {
            outbox = edge.outbox();
            add(edge, 0, 3);
            server.await().until("a batch hangs", () -> hang.acted() == 1);
        }
        assertThatThrownBy(() -> outbox.add(Map.of("n", "9"))).hasMessageContaining("is closed");
        assertThat(outbox.awaitDelivery(PATIENCE)).isFalse();
        try (EdgeRedis edge = fixture.machine(directory, upstream(master)).start()) {
            drain(edge);
        }
        assertThat(received(master)).isEqualTo(range(0, 3));
    }

    @Test
    void shouldKeepAcknowledgedEventsWhenItsNodeCrashes() throws InterruptedException {
        Fault cut = server.network().isolate(master, Cut.RESET);
        try (EdgeRedis edge = fixture.machine(directory, upstream(master)).start()) {
            add(edge, 0, 3);
            ClusterNode node = edge.outbox().service().node();
            assertThat(node.execute("CONFIG", "GET", "appendfsync")).isEqualTo(List.of("appendfsync", "always"));
            node.crash();
            cut.close();
            drain(edge);
            deliver(edge, 3, 4);
        }
        assertThat(received(master)).isEqualTo(range(0, 4));
    }

    @Test
    @Tag("slow")
    void shouldRecoverWhenItsDiskWasFull() throws InterruptedException {
        try (EdgeRedis edge = fixture.machine(directory, upstream(master)).start()) {
            deliver(edge, 0, 1);
            Fault full = edge.outbox().service().node().disk().full();
            assertThatThrownBy(() -> add(edge, 9, 10))
                    .isInstanceOf(ClusterjarException.class)
                    .hasMessageContaining("The storage of the outbox for events:shop failed")
                    .hasMessageContaining("No space left");
            server.await().until("it is not ready", () -> !edge.health().isReady());
            full.close();
            server.await().until("it is ready", () -> edge.health().isReady());
            deliver(edge, 1, 2);
        }
        assertThat(received(master)).isEqualTo(range(0, 2));
    }
}
