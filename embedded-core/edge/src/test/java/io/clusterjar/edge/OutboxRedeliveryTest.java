package io.clusterjar.edge;

import static io.clusterjar.edge.OutboxFixture.OFFLINE;
import static io.clusterjar.edge.OutboxFixture.STREAM;
import static io.clusterjar.edge.OutboxFixture.drain;
import static io.clusterjar.edge.OutboxFixture.range;
import static io.clusterjar.edge.OutboxFixture.received;
import static io.clusterjar.edge.OutboxFixture.upstream;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The central server loses events that it has acknowledged. */
class OutboxRedeliveryTest {
    private final OutboxFixture fixture = new OutboxFixture();
    private final EmbeddedRedis central = EmbeddedRedis.builder()
            .engine(NodeEngine.EMBEDDED)
            .config("save", "")
            .start();
    private final ClusterNode master = central.initialMaster();

    @TempDir
    Path directory;

    enum Kind {
        ADD("delivered"),
        WITH_EVENT("delivered-with-writes");

        private final String folder;

        Kind(String folder) {
            this.folder = folder;
        }

        void deliver(EdgeRedis edge, int from, int to) throws InterruptedException {
            for (int n : range(from, to)) {
                Map<String, String> event = Map.of("n", Integer.toString(n));
                if (this == ADD) {
                    edge.outbox().add(event);
                } else {
                    edge.client().withEvent(event).incr("sales");
                }
            }
            drain(edge);
        }
    }

    @AfterEach
    void close() {
        central.close();
    }

    private EdgeRedisBuilder machine() {
        return fixture.machine(directory, upstream(master));
    }

    /** The server comes back with its last RDB, or empty. */
    private void crashCentral() {
        master.crash();
        master.restart();
    }

    private void awaitReceived(List<Integer> events) {
        central.await().untilAsserted(() -> assertThat(received(master)).isEqualTo(events));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void shouldSendLostEventsAgainWhenNoNewEventFollows(Kind kind) throws InterruptedException {
        try (EdgeRedis edge = machine().start()) {
            kind.deliver(edge, 0, 3);
            master.execute("SAVE");
            kind.deliver(edge, 3, 6);

            crashCentral();

            awaitReceived(range(0, 6));
            assertThat(edge.outbox().pending()).isZero();
            assertThat(edge.outbox().lost()).isZero();
            assertThat(edge.client().execute("KEYS", "clusterjar*")).isEqualTo(List.of());
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void shouldKeepTheOrderThroughRepeatedLossesAndRestarts(Kind kind) throws InterruptedException {
        for (int start = 0; start < 3; start++) {
            try (EdgeRedis edge = machine().start()) {
                kind.deliver(edge, 4 * start, 4 * start + 2);
                if (start == 1) {
                    master.execute("SAVE");
                }
                crashCentral();
                kind.deliver(edge, 4 * start + 2, 4 * start + 4);
                assertThat(received(master)).isEqualTo(range(0, 4 * start + 4));
                assertThat(edge.outbox().lost()).isZero();
            }
            crashCentral();
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void shouldSendLostEventsAgainWhenOnlyAnEdgeReplicaHadThem(Kind kind) throws InterruptedException {
        try (EdgeRedis edge = fixture.machine(directory.resolve("shop"), upstream(master))
                .outboxWaitForReplicas(1)
                .start()) {
            try (EdgeRedis replica = EdgeRedis.builder(directory.resolve("replica"))
                    .replicaOf(upstream(master))
                    .start()) {
                central.await().until("it is in sync", () -> replica.health().isReady());
                kind.deliver(edge, 0, 3);
            }
            master.execute("FLUSHALL");

            awaitReceived(range(0, 3));
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @EnumSource
    void shouldRepeatNothingWhenAConsumerDeletesTheStream(Kind kind) throws InterruptedException {
        try (EdgeRedis edge = machine().start()) {
            kind.deliver(edge, 0, 3);
        }
        master.execute("DEL", STREAM);
        try (EdgeRedis edge = machine().start()) {
            kind.deliver(edge, 3, 4);
        }
        assertThat(received(master)).containsExactly(3);
    }

    @ParameterizedTest
    @EnumSource
    void shouldSendAnEventInTheFirstStoredFormatAgain(Kind kind) throws IOException {
        machine().start().close();
        String segment = "AAAAPvaerz0AAAGLz+VoADEABnNlbmRlcgAAAAAAAAAAAAAAAAAAAAEAAzUt"
                + "MQAAAAAAAAAHAAAAAQADNS0xAAAAAgAAAAFuAAAAAjQy";
        Files.write(
                Files.createDirectories(directory.resolve("outbox/" + kind.folder))
                        .resolve("000000000001.events"),
                Base64.getDecoder().decode(segment));

        try (EdgeRedis edge = machine().start()) {
            awaitReceived(List.of(42));
            assertThat(edge.outbox().lost()).isZero();
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @EnumSource
    void shouldSendNothingToAnotherStream(Kind kind) throws InterruptedException {
        try (EdgeRedis edge = machine().outbox(upstream(master), "earlier").start()) {
            kind.deliver(edge, 0, 3);
        }
        try (EdgeRedis edge = machine().start()) {
            kind.deliver(edge, 3, 4);
        }
        assertThat(received(master)).containsExactly(3);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void shouldCountEachEventOnceWhenItsSpaceWasNeeded(Kind kind) throws InterruptedException {
        EdgeRedisBuilder builder = machine().outboxLimit(4, 10_000);
        try (EdgeRedis edge = builder.start()) {
            kind.deliver(edge, 0, 4);
            kind.deliver(edge, 4, 7);
        }
        try (EdgeRedis edge = builder.start()) {
            for (int loss = 0; loss < 2; loss++) {
                crashCentral();
                awaitReceived(range(3, 7));
                central.await().until("the loss is counted", () -> edge.outbox().lost() > 0);
            }
            kind.deliver(edge, 7, 8);
            assertThat(edge.outbox().lost()).isEqualTo(3);
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @EnumSource
    void shouldCountOnlyTheDamagedEventWhenItCannotBeSentAgain(Kind kind) throws Exception {
        EdgeRedisBuilder builder = machine().outboxLimit(10, 10_000); // one file for each event
        try (EdgeRedis edge = builder.start()) {
            kind.deliver(edge, 770, 773);
        }
        Path file = directory.resolve("outbox/" + kind.folder + "/000000000002.events");
        Files.writeString(file, Files.readString(file, ISO_8859_1).replace("771", "991"), ISO_8859_1);
        crashCentral();

        try (EdgeRedis edge = builder.start()) {
            awaitReceived(List.of(770, 772));
            central.await().until("the loss is counted", () -> edge.outbox().lost() == 1);
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @EnumSource
    void shouldDeliverAndCountTheLossWhenEventsCannotBeKept(Kind kind) throws IOException, InterruptedException {
        fixture.machine(directory, OFFLINE).start().close();
        Path lock = directory.resolve("outbox/" + kind.folder + "/.lock");
        Files.deleteIfExists(lock);
        Files.createDirectories(lock);
        try (EdgeRedis edge = machine().start()) {
            kind.deliver(edge, 0, 2);
            master.execute("FLUSHALL");
            kind.deliver(edge, 2, 3);

            assertThat(received(master)).containsExactly(2);
            assertThat(edge.outbox().lost()).isEqualTo(2);
        }
        assertThat(fixture.log).filteredOn(line -> line.contains("cannot keep")).hasSize(1);
    }
}
