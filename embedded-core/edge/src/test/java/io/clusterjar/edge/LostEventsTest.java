package io.clusterjar.edge;

import static io.clusterjar.edge.OutboxFixture.OFFLINE;
import static io.clusterjar.edge.OutboxFixture.PATIENCE;
import static io.clusterjar.edge.OutboxFixture.drain;
import static io.clusterjar.edge.OutboxFixture.range;
import static io.clusterjar.edge.OutboxFixture.received;
import static io.clusterjar.edge.OutboxFixture.upstream;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** A queued event of a single machine is delivered, kept, or reported as lost. */
class LostEventsTest {
    private static final String QUEUE = "clusterjar:outbox:{3560}";

    @TempDir
    Path directory;

    private final OutboxFixture fixture = new OutboxFixture();
    private final EmbeddedRedis central =
            EmbeddedRedis.builder().engine(NodeEngine.EMBEDDED).start();
    private int sent;

    @AfterEach
    void close() {
        central.close();
    }

    private EdgeRedisBuilder online() {
        return fixture.machine(directory.resolve("shop"), upstream(central.initialMaster()));
    }

    private EdgeRedisBuilder offline() {
        return fixture.machine(directory.resolve("shop"), OFFLINE);
    }

    private void sell(EdgeRedis edge, int count) {
        for (int i = 0; i < count; i++) {
            edge.client().withEvent(Map.of("n", Integer.toString(sent++))).incr("sold:" + sent);
        }
    }

    private void awaitInfo(EdgeRedis edge, String text) {
        central.await()
                .untilAsserted(
                        () -> assertThat((String) edge.client().execute("INFO")).contains(text));
    }

    @Test
    void shouldCountEachEventOnceWhenACommandDeletesIt() throws Exception {
        try (EdgeRedis edge = offline().start()) {
            for (String command : List.of(
                    "DEL other # #",
                    "UNLINK #",
                    "LPOP # 9",
                    "LTRIM # 1 0",
                    "RENAME # other",
                    "SET # text",
                    "MOVE # 1",
                    "SWAPDB 0 2",
                    "EXPIRE # 0",
                    "PEXPIRE # 1",
                    "EVAL redis.call('DEL',ARGV[1]) 0 #")) {
                sell(edge, 3);
                edge.client().execute("SET", "name", QUEUE);

                edge.client().execute(command.replace("#", QUEUE).split(" "));

                central.await()
                        .until(
                                "the list is gone",
                                () -> !"list".equals(edge.client().execute("TYPE", QUEUE)));
                assertThat(edge.outbox().lost()).as(command).isEqualTo(sent);
                edge.client().execute("DEL", QUEUE);
            }
            assertThat(edge.outbox().awaitDelivery(PATIENCE)).isFalse();
            drain(edge);
        }
        assertThat(fixture.log)
                .contains("DEL has deleted 3 undelivered events. This machine has lost 3 since its start")
                .anyMatch(line -> line.contains("has lost " + sent + " since"));
    }

    @Test
    void shouldKeepTheEventsWhenAllOtherKeysAreEvicted() throws Exception {
        try (EdgeRedis edge = offline().start()) {
            for (String policy : List.of("allkeys-lru", "allkeys-random", "volatile-ttl")) {
                sell(edge, 5);
                edge.client().execute("EXPIRE", QUEUE, "86400");

                edge.client().execute("CONFIG", "SET", "maxmemory-policy", policy, "maxmemory", "1");

                assertThatThrownBy(() -> edge.client().set("more", "data")).hasMessageContaining("OOM");
                assertThat(edge.client().execute("DBSIZE")).isEqualTo(policy.startsWith("all") ? 1L : 6L);
                edge.client().execute("CONFIG", "SET", "maxmemory", "1gb");
            }
        }
        try (EdgeRedis edge = online().start()) {
            drain(edge);
            assertThat(received(central.initialMaster())).isEqualTo(range(0, sent));
        }
    }

    @Test
    @Tag("slow")
    void shouldReportTheLinkUntilItAnswersWhenTheQueueWasDeleted() {
        central.node(0).crash();
        try (EdgeRedis edge = online().start()) {
            sell(edge, 1);
            fixture.awaitLog(central, "cannot deliver");
            edge.client().execute("DEL", QUEUE);
            central.await().until("the queue is empty", () -> edge.outbox().pending() == 0);
            assertThat(edge.health().toString()).contains("cannot deliver");

            central.healAll();

            fixture.awaitLog(central, "The outbox reaches ");
            assertThat(fixture.log).noneMatch(line -> line.contains("delivers to"));
        }
    }

    @Test
    void shouldReportTheEventsWhenTheMachineClosesOrBecomesAReplica() throws Exception {
        try (EdgeRedis edge = offline().start()) {
            sell(edge, 2);
            OutboxFixture.add(edge, 0, 1);
        }
        assertThat(fixture.log).anyMatch(line -> line.startsWith("The outbox closes with 3 undelivered events"));

        try (EdgeRedis edge = online().replicaOf(OFFLINE).start()) {
            central.await()
                    .until(
                            "only the events beside the keys are left",
                            () -> edge.outbox().pending() == 2);
            central.await()
                    .untilAsserted(
                            () -> assertThat(edge.health().toString()).contains("is a replica with 2 queued events"));
            assertThat(edge.outbox().awaitDelivery(Duration.ZERO)).isFalse();
            assertThat(edge.outbox().lost()).isZero();
        }
    }

    @Test
    @Tag("slow")
    void shouldDeliverTheEventsOfAFormerMasterWhenItsBackupIsRestored() throws Exception {
        try (EdgeRedis edge = offline().start()) {
            sell(edge, 2);
        }
        try (EdgeRedis edge =
                online().replicaOf(upstream(central.initialMaster())).start()) {
            awaitInfo(edge, "master_link_status:up");
            central.await()
                    .untilAsserted(() -> assertThat(edge.health().toString())
                            .contains("The file has 2 undelivered events", "is a replica with 2 queued events"));
            assertThat(edge.outbox().lost()).isZero();
            assertThat(edge.outbox().awaitDelivery(Duration.ZERO)).isFalse();
        }
        Path file;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory.resolve("shop/node-1"), "*-events.rdb")) {
            file = files.iterator().next();
        }

        try (EdgeRedis edge = fixture.machine(directory.resolve("rescue"), upstream(central.initialMaster()))
                .restoreFrom(file)
                .start()) {
            drain(edge);
        }

        assertThat(received(central.initialMaster())).isEqualTo(range(0, 2));
    }

    @Test
    @Tag("slow")
    void shouldReportNothingWhenAResyncReplacesTheCopyOfAMastersEvents() {
        try (EdgeRedis master =
                fixture.machine(directory.resolve("master"), OFFLINE).start()) {
            sell(master, 2);
            for (int port : List.of(master.port(), central.port())) {
                try (EdgeRedis edge =
                        offline().replicaOf(Upstream.at("127.0.0.1", port)).start()) {
                    central.await()
                            .until("the replica is ready", () -> edge.health().isReady());
                    awaitInfo(edge, "master_link_status:up");

                    assertThat(edge.client().exists(QUEUE)).isEqualTo(port == master.port());
                    assertThat(edge.outbox().lost()).isZero();
                }
            }
        }
    }

    @Test
    void shouldRestoreAndWarnWhenTheReplacedEventsCannotBeCounted() throws Exception {
        try (EdgeRedis edge = offline().start()) {
            edge.backup(directory.resolve("backup.rdb"));
        }
        Files.writeString(directory.resolve("shop/node-1/appendonlydir/appendonly.aof.1.incr.aof"), "damaged");

        offline().restoreReplacing(directory.resolve("backup.rdb")).start().close();

        assertThat(fixture.log).anyMatch(line -> line.contains("may have deleted undelivered events"));
    }

    /** Each step is one start. The model knows which events each action deletes. */
    @ParameterizedTest
    @TieredSource(
            value = "1",
            addsLong = {"2", "3"})
    @Tag("slow")
    void shouldReportExactlyTheMissingEventsWhenActionsAreMixed(long seed) throws Exception {
        Random random = new Random(seed);
        List<Integer> expected = new ArrayList<>();
        int firstQueued = 0;
        for (int step = 0; step < 12; step++) {
            Path backup = directory.resolve(step + ".rdb");
            try (EdgeRedis edge = offline().start()) {
                sell(edge, 1 + random.nextInt(5));
                edge.backup(backup);
                keepEvents(edge, random.nextInt(4));
                sell(edge, random.nextInt(3));
                assertThat(edge.outbox().lost()).isZero();
            }
            int action = random.nextInt(4);
            if (action == 3) {
                EdgeRedis.builder(directory.resolve("shop")).start().close();
                continue;
            }
            assertThat(emptyTheQueue(action, backup))
                    .as("step %d, action %d", step, action)
                    .isEqualTo(action == 0 ? 0 : sent - firstQueued);
            expected.addAll(range(firstQueued, action == 0 ? sent : firstQueued));
            firstQueued = sent;
        }
        assertThat(emptyTheQueue(0, directory)).isZero();
        expected.addAll(range(firstQueued, sent));
        assertThat(received(central.initialMaster())).isEqualTo(expected);
    }

    private void keepEvents(EdgeRedis edge, int action) {
        switch (action) {
            case 0 -> edge.client().execute("FLUSHALL");
            case 1 -> {
                edge.client().execute("BGREWRITEAOF");
                awaitInfo(edge, "aof_rewrite_in_progress:0");
            }
            case 2 -> {
                edge.client().execute("CONFIG", "SET", "maxmemory-policy", "allkeys-lfu", "maxmemory", "1");
                edge.client().execute("CONFIG", "SET", "maxmemory", "0");
            }
            default -> {}
        }
    }

    /** Delivers the events, or deletes them in one of two ways. Returns the reported loss. */
    private long emptyTheQueue(int action, Path backup) throws InterruptedException {
        EdgeRedisBuilder builder = switch (action) {
            case 0 -> online();
            case 1 -> offline();
            default -> online().restoreReplacing(backup);
        };
        try (EdgeRedis edge = builder.start()) {
            switch (action) {
                case 0 -> drain(edge);
                case 1 ->
                    ((List<?>) edge.client().execute("KEYS", "*"))
                            .forEach(key -> edge.client().execute("DEL", (String) key));
                default -> {}
            }
            return edge.outbox().lost();
        }
    }
}
