package io.clusterjar.compatibility.data;

import static io.clusterjar.compatibility.data.EdgeFixture.EVENTS;
import static io.clusterjar.compatibility.data.EdgeFixture.STREAM;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.compatibility.data.EdgeFixture.Ending;
import io.clusterjar.edge.EdgeClient;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The sites that a release wrote still open, with their keys, queued events and identities. */
class StoredSiteTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    static List<Arguments> sites() throws IOException {
        return EdgeFixture.SITE.releasesAndEndings();
    }

    static List<Arguments> resizedSites() throws IOException {
        return EdgeFixture.RESIZED.releasesAndEndings().stream()
                .filter(arguments -> !Tier.isQuick() || arguments.get()[1] == Ending.KILLED)
                .toList();
    }

    static List<Arguments> linkedSites() throws IOException {
        return EdgeFixture.LINKED.releasesAndEndings();
    }

    @ParameterizedTest
    @Tag("slow")
    @MethodSource("linkedSites")
    void shouldOpenWholeWhenLinkedDirectoriesWereMovedBack(Path release, Ending ending) throws IOException {
        Archives.extract(EdgeFixture.LINKED.archive(release, ending), directory);

        try (Site site = new Site(directory)) {
            assertOpensWhole(site, release);
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @MethodSource("linkedSites")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Symbolic links need a privilege")
    void shouldOpenWholeWhenTheDirectoriesAreStillLinked(Path release, Ending ending) throws IOException {
        Archives.extract(EdgeFixture.LINKED.archive(release, ending), directory);

        try (Site site = new Site(directory)) {
            site.linkNodeDirectories();
            assertOpensWhole(site, release);
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @MethodSource("sites")
    void shouldKeepTheKeysAndNodeIdsWhenAllMachinesStart(Path release, Ending ending) throws IOException {
        Archives.extract(EdgeFixture.SITE.archive(release, ending), directory);

        try (Site site = new Site(directory)) {
            assertOpensWhole(site, release);
        }
    }

    @ParameterizedTest
    @MethodSource("resizedSites")
    void shouldConfirmWritesAndDeliverEachEventOnceWhenTheSiteWasResized(Path release, Ending ending) throws Exception {
        Archives.extract(EdgeFixture.RESIZED.archive(release, ending), directory);

        try (EmbeddedRedis central = EmbeddedRedis.builder().start();
                Site site = new Site(directory, 2, builder -> builder.outbox(EdgeFixture.upstream(central), STREAM))) {
            List<EdgeRedis> machines = assertOpensWhole(site, release);

            EdgeClient confirming =
                    machines.get(0).client().waitingForMajority().withTimeout(PATIENCE);
            for (int n = 0; n < EVENTS; n++) {
                assertThat(confirming.incr("sold:" + n)).isEqualTo(2);
            }
            for (EdgeRedis machine : machines) {
                assertThat(machine.outbox().awaitDelivery(PATIENCE))
                        .as("delivered; %s", machine.health().reasons())
                        .isTrue();
            }
            assertThat(EdgeFixture.received(central))
                    .containsExactlyInAnyOrderElementsOf(IntStream.range(0, EVENTS)
                            .mapToObj(n -> List.of("n", Integer.toString(n)))
                            .toList());
        }
    }

    /** The replicas would hide a machine that ignored its directory, but its nodes would have new IDs. */
    private static List<EdgeRedis> assertOpensWhole(Site site, Path release) throws IOException {
        List<String> ids = site.storedNodeIds();
        List<EdgeRedis> machines = site.start();
        for (EdgeRedis machine : machines) {
            assertThat(Contents.of(machine.client().withTimeout(PATIENCE), EdgeFixture.HASH_TAGS))
                    .containsExactlyElementsOf(Files.readAllLines(EdgeFixture.contents(release)));
            assertThat(String.valueOf(machine.client().execute("CLUSTER", "NODES"))
                            .lines()
                            .map(line -> line.substring(0, line.indexOf(' '))))
                    .containsExactlyInAnyOrderElementsOf(ids);
        }
        return machines;
    }
}
