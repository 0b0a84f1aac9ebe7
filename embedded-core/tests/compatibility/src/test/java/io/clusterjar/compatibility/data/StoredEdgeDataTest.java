package io.clusterjar.compatibility.data;

import static io.clusterjar.compatibility.data.EdgeFixture.CONFIRMED_EVENTS;
import static io.clusterjar.compatibility.data.EdgeFixture.EVENTS;
import static io.clusterjar.compatibility.data.EdgeFixture.STREAM;
import static io.clusterjar.compatibility.data.EdgeFixture.received;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.compatibility.data.EdgeFixture.Ending;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.EdgeRedisBuilder;
import io.clusterjar.edge.Upstream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The edge directories that a release wrote still open, with their keys, queued events and identities. */
@ParameterizedClass
@MethodSource("releasesAndEndings")
class StoredEdgeDataTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Path release;
    private final Ending ending;

    @TempDir
    Path directory;

    StoredEdgeDataTest(Path release, Ending ending) {
        this.release = release;
        this.ending = ending;
    }

    static List<Arguments> releasesAndEndings() throws IOException {
        return EdgeFixture.MACHINE.releasesAndEndings();
    }

    @Test
    void shouldHaveAllKeysWhenAMachineWroteAnAof() throws IOException {
        assertOpensTwice(extractMachine(EdgeFixture.MACHINE));
    }

    @Test
    void shouldHaveAllKeysWhenAMachineUsedChronicleStorage() throws IOException {
        assertOpensTwice(extractMachine(EdgeFixture.CHRONICLE));
    }

    /** A machine that did not recognise the backup would replace its data again, and lose the later keys. */
    @Test
    void shouldKeepTheLaterKeysWhenTheBackupWasAlreadyRestored() throws IOException {
        assertOpensTwice(extractMachine(EdgeFixture.RESTORED).restoreReplacing(directory.resolve(EdgeFixture.BACKUP)));
    }

    @Test
    void shouldServeTheKeysAndKnowTheirAgeWhenTheUpstreamIsOffline() throws IOException {
        EdgeRedisBuilder builder = extractMachine(EdgeFixture.REPLICA);
        String record = Files.readString(directory.resolve(EdgeFixture.MACHINE_DIRECTORY + "/node-1/last-sync"));
        Instant lastSync = Instant.ofEpochMilli(Long.parseLong(record.replaceAll("\\D", "")));
        Duration minAge = Duration.between(lastSync, Instant.now()).minus(PATIENCE);

        try (ServerSocket offline = silentServer()) {
            builder.replicaOf(upstream(offline));
            for (int start = 1; start <= 2; start++) {
                try (EdgeRedis edge = builder.start()) {
                    assertHasAllKeys(edge);
                    assertThat(edge.health().replicatedDataAge())
                            .hasValueSatisfying(age -> assertThat(age).isGreaterThan(minAge));
                }
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldReportASkippedWriteWhenItsRecordHasVersion1() throws IOException {
        EdgeRedisBuilder builder = extractMachine(EdgeFixture.REPLICA);
        Files.copy(
                release.resolveSibling("skipped-write-1"),
                directory.resolve(EdgeFixture.MACHINE_DIRECTORY + "/node-1/skipped-write"));

        try (ServerSocket offline = silentServer();
                EdgeRedis edge = builder.replicaOf(upstream(offline)).start()) {
            assertThat(edge.health().reasons()).anyMatch(reason -> reason.contains("replicated command MSETEX"));
        }
    }

    @Test
    @Tag("slow")
    void shouldSaveTheDataAsItsOwnWhenTheRecordOfOwnWritesHasVersion1() throws IOException {
        EdgeRedisBuilder builder = extractMachine(EdgeFixture.REPLICA);
        Path node = directory.resolve(EdgeFixture.MACHINE_DIRECTORY + "/node-1");
        Files.copy(release.resolveSibling("own-writes-1"), node.resolve("own-writes"));

        try (EmbeddedRedis central = EmbeddedRedis.builder().start();
                EdgeRedis edge = builder.replicaOf(Upstream.at("127.0.0.1", central.port()))
                        .start()) {
            central.await()
                    .untilAsserted(
                            () -> assertThat(edge.health().reasons()).anyMatch(reason -> reason.contains("-own.rdb")));
        }
    }

    @Test
    void shouldDeliverEachEventOnceAndInOrderWhenTheOutboxHasQueuedEvents() throws Exception {
        EdgeRedisBuilder builder = extractMachine(EdgeFixture.OUTBOX);
        try (ServerSocket offline = silentServer();
                EdgeRedis edge = builder.outbox(upstream(offline), STREAM).start()) {
            assertThat(edge.outbox().pending()).isEqualTo(EVENTS - CONFIRMED_EVENTS);
        }

        try (EmbeddedRedis central = EdgeFixture.startCentral(directory)) {
            assertThat(received(central)).hasSizeBetween(CONFIRMED_EVENTS + 1, EVENTS - 1);
            try (EdgeRedis edge =
                    builder.outbox(EdgeFixture.upstream(central), STREAM).start()) {
                edge.outbox().add(Map.of("n", Integer.toString(EVENTS)));

                assertThat(edge.outbox().awaitDelivery(PATIENCE))
                        .as("delivered; %s", edge.health().reasons())
                        .isTrue();
                assertThat(received(central))
                        .containsExactlyElementsOf(IntStream.rangeClosed(0, EVENTS)
                                .mapToObj(n -> List.of("n", Integer.toString(n)))
                                .toList());
                assertThat(edge.outbox().lost()).isZero();
                assertHasAllKeys(edge);
            }
        }
    }

    @Test
    void shouldSendTheKeptEventsAgainWhenTheCentralServerIsEmpty() throws Exception {
        EdgeRedisBuilder builder = extractMachine(EdgeFixture.OUTBOX);
        boolean keepsEvents = Files.exists(directory.resolve(EdgeFixture.MACHINE_DIRECTORY + "/outbox/delivered"));

        try (EmbeddedRedis central = EmbeddedRedis.builder().start();
                EdgeRedis edge =
                        builder.outbox(EdgeFixture.upstream(central), STREAM).start()) {
            assertThat(edge.outbox().awaitDelivery(PATIENCE)).isTrue();
            assertThat(received(central))
                    .containsExactlyElementsOf(IntStream.range(keepsEvents ? 0 : CONFIRMED_EVENTS, EVENTS)
                            .mapToObj(n -> List.of("n", Integer.toString(n)))
                            .toList());
        }
    }

    private EdgeRedisBuilder extractMachine(EdgeFixture fixture) throws IOException {
        Archives.extract(fixture.archive(release, ending), directory);
        return fixture.machine(directory);
    }

    /** The second start reads what the current code wrote over the files of the release. */
    private void assertOpensTwice(EdgeRedisBuilder builder) throws IOException {
        for (int start = 1; start <= 2; start++) {
            try (EdgeRedis edge = builder.start()) {
                assertHasAllKeys(edge);
            }
        }
    }

    private void assertHasAllKeys(EdgeRedis edge) throws IOException {
        assertThat(Contents.of(edge.client().withTimeout(PATIENCE), EdgeFixture.HASH_TAGS))
                .containsExactlyElementsOf(Files.readAllLines(EdgeFixture.contents(release)));
    }

    private static ServerSocket silentServer() throws IOException {
        return new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
    }

    private static Upstream upstream(ServerSocket server) {
        return Upstream.at("127.0.0.1", server.getLocalPort());
    }
}
