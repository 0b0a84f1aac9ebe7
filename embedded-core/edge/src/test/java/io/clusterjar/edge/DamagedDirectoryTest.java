package io.clusterjar.edge;

import static io.clusterjar.edge.EdgeEvent.Type.FILES_DAMAGED;
import static io.clusterjar.edge.OutboxFixture.OFFLINE;
import static io.clusterjar.edge.OutboxFixture.STREAM;
import static io.clusterjar.edge.OutboxFixture.add;
import static io.clusterjar.edge.OutboxFixture.deliver;
import static io.clusterjar.edge.OutboxFixture.received;
import static io.clusterjar.edge.OutboxFixture.upstream;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.StartFailedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a machine without peers does with damaged files on a real disk. */
class DamagedDirectoryTest {
    private static final String INCREMENT = "node-1/appendonlydir/appendonly.aof.1.incr.aof";
    private static final String OUTBOX_INCREMENT = "outbox/" + INCREMENT;

    @TempDir
    Path directory;

    @TempDir
    Path elsewhere;

    private final RecordedEvents events = new RecordedEvents();
    private final EmbeddedRedis central =
            EmbeddedRedis.builder().engine(NodeEngine.EMBEDDED).start();

    @AfterEach
    void close() {
        central.close();
    }

    private EdgeRedisBuilder builder() {
        return EdgeRedis.builder(directory).listener(events);
    }

    private EdgeRedisBuilder withOutbox() {
        return builder().outbox(upstream(central.initialMaster()), STREAM);
    }

    private void writeKeyAndEvents() {
        try (EdgeRedis edge = builder().outbox(OFFLINE, STREAM).start()) {
            edge.client().set("stock", "seven");
            add(edge, 0, 2);
        }
    }

    private void replace(String file, String text, String replacement) throws IOException {
        String content = Files.readString(directory.resolve(file), StandardCharsets.ISO_8859_1);
        assertThat(content).contains(text);
        Files.writeString(directory.resolve(file), content.replace(text, replacement), StandardCharsets.ISO_8859_1);
    }

    @Test
    void shouldStartWithAllDataAfterZeroedTailsAndZeroedRecords() throws IOException {
        writeKeyAndEvents();
        for (String file : new String[] {INCREMENT, OUTBOX_INCREMENT}) {
            Files.write(directory.resolve(file), new byte[512], StandardOpenOption.APPEND);
        }
        for (String file : new String[] {"deployment.conf", "node-1.conf", "outbox/deployment.conf"}) {
            Files.write(directory.resolve(file), new byte[40]);
        }

        try (EdgeRedis edge = builder().outbox(OFFLINE, STREAM).start()) {
            assertThat(edge.client().get("stock")).isEqualTo("seven");
            assertThat(edge.outbox().pending()).isEqualTo(2);
        }
    }

    @Test
    @Tag("slow")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows cannot move a directory with open files")
    void shouldNotBeReadyWhenTheDirectoryIsRemovedUnderTheNode() throws IOException {
        try (EdgeRedis edge = builder().start()) {
            Files.move(directory.resolve("node-1"), elsewhere.resolve("node-1"));

            central.await().until("it is noticed", () -> !edge.health().isReady());

            assertThat(edge.health().reasons()).singleElement().asString().contains("was deleted or emptied");
        }
    }

    @Test
    void shouldRefuseToStartAMasterUntilABackupIsRestored() throws IOException {
        Path backup = elsewhere.resolve("backup.rdb");
        try (EdgeRedis edge = builder().start()) {
            edge.client().set("stock", "seven");
            edge.backup(backup);
        }
        replace(INCREMENT, "seven", "eight");

        assertThatThrownBy(builder()::start)
                .isInstanceOf(StartFailedException.class)
                .hasMessageContainingAll(
                        "appendonly.aof.1.incr.aof is damaged at byte", "checksum", "restoreReplacing");
        try (EdgeRedis edge = builder().restoreReplacing(backup).start()) {
            assertThat(edge.client().get("stock")).isEqualTo("seven");
        }
    }

    @Test
    @Tag("slow")
    void shouldLoadTheAofWhenAValueInAChronicleFileHasChanged() throws IOException {
        String value = "seven" + "!".repeat(50_000); // too long for the checkpoint, also when compressed
        try (EdgeRedis edge = builder().chronicle(100, 100).start()) {
            edge.client().set("stock", value);
        }
        try (Stream<Path> files = Files.walk(directory)) {
            Path map = files.filter(file -> file.toString().endsWith(".map"))
                    .findFirst()
                    .orElseThrow();
            replace(map.toString(), "seven", "eight");
        }

        try (EdgeRedis edge = builder().chronicle(100, 100).start()) {
            assertThat(edge.client().get("stock")).isEqualTo(value);
        }
    }

    @Test
    void shouldRefuseToStartAChronicleMasterWithoutItsAof() throws IOException {
        try (EdgeRedis edge = builder().chronicle(100, 100).start()) {
            edge.client().set("stock", "seven");
        }
        Path aof = Files.move(directory.resolve("node-1/appendonlydir"), elsewhere.resolve("aof"));

        assertThatThrownBy(builder().chronicle(100, 100)::start).hasMessageContaining("manifest is missing");

        Files.move(aof, directory.resolve("node-1/appendonlydir"));
        try (EdgeRedis edge = builder().chronicle(100, 100).start()) {
            assertThat(edge.client().get("stock")).isEqualTo("seven");
        }
    }

    @ParameterizedTest(name = "chronicle={0}")
    @ValueSource(booleans = {false, true})
    void shouldRecoverAReplicaFromItsUpstream(boolean chronicle) throws Exception {
        Path backup = elsewhere.resolve("backup.rdb");
        central.initialMaster().execute("SET", "price", "5");
        central.exportData(backup);
        EdgeRedisBuilder builder = (chronicle ? builder().chronicle(100, 100) : builder()).restoreFrom(backup);
        builder.start().close();
        Files.write(directory.resolve(INCREMENT), new byte[0]);
        builder.replicaOf(upstream(central.initialMaster()));

        try (EdgeRedis edge = builder.start()) {
            assertThat(events.next(FILES_DAMAGED).message()).contains("appendonly.aof.1.incr.aof", "damaged-1");
            central.await()
                    .untilAsserted(() -> assertThat(edge.health().reasonCodes())
                            .as("the files of a former master")
                            .containsExactly("DATA_REPLACED"));
            assertThat(edge.client().get("price")).isEqualTo("5");
        }
        assertThat(directory.resolve("node-1/damaged-1.appendonlydir/appendonly.aof"))
                .hasSameBinaryContentAs(backup);
        try (EdgeRedis edge = builder.start()) {
            assertThat(edge.client().get("price")).isEqualTo("5");
        }
    }

    @Test
    @Tag("slow")
    void shouldBecomeHealthyWhenTheDamagedFilesWereOnlyACopy() throws Exception {
        EdgeRedisBuilder builder = builder().replicaOf(upstream(central.initialMaster()));
        try (EdgeRedis edge = builder.start()) {
            central.await().until("it is healthy", () -> edge.health().reasons().isEmpty());
        }
        Files.writeString(directory.resolve("node-1/appendonlydir/appendonly.aof.manifest"), "damaged");

        try (EdgeRedis edge = builder.start()) {
            assertThat(events.next(FILES_DAMAGED).message()).contains("damaged-1");
            central.await().until("it is healthy", () -> edge.health().reasons().isEmpty());
        }
    }

    @Test
    void shouldContinueWithAnEmptyOutboxAndReportItUntilTheFilesAreRemoved() throws Exception {
        writeKeyAndEvents();
        replace(OUTBOX_INCREMENT, "events", "evenTs");

        try (EdgeRedis edge = withOutbox().start()) {
            assertThat(events.next(FILES_DAMAGED).node()).contains("outbox");
            assertThat(edge.client().get("stock")).isEqualTo("seven");
            deliver(edge, 2, 3);
        }
        try (EdgeRedis edge = withOutbox().start()) {
            assertThat(edge.health().isReady()).isTrue();
            assertThat(edge.health().reasons()).singleElement().asString().contains("The outbox was damaged");
            for (String set : new String[] {"damaged-1", "damaged-1.appendonlydir"}) {
                Files.move(directory.resolve("outbox/node-1/" + set), elsewhere.resolve(set));
            }
            deliver(edge, 3, 4);
            central.await().until("it is healthy", () -> edge.health().reasons().isEmpty());
        }
        assertThat(received(central.initialMaster())).containsExactly(2, 3);
    }

    @Test
    @Tag("slow")
    void shouldDeliverAsANewSenderWhenTheOutboxFindsDamageAtARestartOfItsNode() throws Exception {
        try (EdgeRedis edge = withOutbox().start()) {
            deliver(edge, 0, 2);
            central.node(0).execute("CONFIG", "SET", "maxmemory", "1");
            add(edge, 7, 10);
            replace(OUTBOX_INCREMENT, "events", "evenTs");

            ClusterNode node = edge.outbox().service().node();
            node.crash();

            assertThat(events.next(FILES_DAMAGED).message()).contains("wrong checksum");
            central.await().until("the loss is counted", () -> edge.outbox().lost() > 0);
            central.node(0).execute("CONFIG", "SET", "maxmemory", "0");
            deliver(edge, 2, 4);
            assertThat(edge.outbox().lost()).isEqualTo(3);
        }
        assertThat(received(central.initialMaster())).containsExactly(0, 1, 2, 3);
    }

    @Test
    void shouldDeliverTheEventsBeforeTheDamageAndCountTheOthers() throws Exception {
        try (EdgeRedis edge = builder().outbox(OFFLINE, STREAM).start()) {
            add(edge, 77770, 77776);
        }
        replace(OUTBOX_INCREMENT, "\n77773\r", "\n99993\r");

        try (EdgeRedis edge = withOutbox().start()) {
            deliver(edge, 0, 1);
            assertThat(edge.outbox().lost()).isEqualTo(3);
            assertThat(edge.health().reasonCodes()).containsExactly("OUTBOX_DAMAGED");
        }
        assertThat(received(central.initialMaster())).containsExactly(77770, 77771, 77772, 0);
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(booleans = {true, false})
    void shouldRepeatNoEventWhenTheRecordOfItsDeliveryIsDamaged(boolean atStart) throws Exception {
        try (EdgeRedis edge = withOutbox().start()) {
            deliver(edge, 77770, 77772);
            deliver(edge, 77772, 77774);
            replace(OUTBOX_INCREMENT, "\n77773\r", "\n99993\r");
            if (!atStart) {
                edge.outbox().service().node().crash();
                events.next(FILES_DAMAGED);
                central.await()
                        .untilAsserted(
                                () -> assertThatCode(() -> add(edge, 0, 1)).doesNotThrowAnyException());
                OutboxFixture.drain(edge);
                assertThat(edge.outbox().lost()).isZero();
            }
        }
        try (EdgeRedis edge = withOutbox().start()) {
            deliver(edge, atStart ? 0 : 1, 2);
            assertThat(edge.outbox().lost()).isZero();
        }
        assertThat(received(central.initialMaster())).containsExactly(77770, 77771, 77772, 77773, 0, 1);
    }

    @Tag("slow")
    @Test
    void shouldServeWhileTheOutboxCannotStartAndDeliverOnceItCan() throws Exception {
        writeKeyAndEvents();
        Path lock = directory.resolve("outbox/node-1/.lock");
        Files.deleteIfExists(lock);
        Files.createDirectory(lock); // the node gets an error of the disk, which is not damage

        try (EdgeRedis edge = withOutbox().start()) {
            assertThat(edge.client().get("stock")).isEqualTo("seven");
            assertThat(edge.health().reasons()).singleElement().asString().contains("The storage of the outbox");
            assertThatThrownBy(() -> add(edge, 9, 10)).isInstanceOf(ClusterjarException.class);
            assertThat(edge.outbox().awaitDelivery(Duration.ZERO)).isFalse();

            Files.delete(lock);

            OutboxFixture.drain(edge);
            central.await().until("it is healthy", () -> edge.health().reasons().isEmpty());
        }
        assertThat(received(central.initialMaster())).containsExactly(0, 1);
    }
}
