package io.clusterjar.compatibility.data;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ChronicleStorage;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Directories that a release wrote still open, with all their contents. */
class StoredDataTest {
    /** As long as {@link Fixture#MARKER_VALUE}, so that offsets in the AOF stay valid. */
    private static final String MARKER_IN_AOF = "loaded-from-entire-aof";

    @TempDir
    Path directory;

    static List<Arguments> plainFixtures() throws IOException {
        return inEveryRelease(Fixture.CLUSTER_AOF, Fixture.STANDALONE_RDB, Fixture.SENTINEL);
    }

    static List<Arguments> chronicleFixtures() throws IOException {
        return inEveryRelease(Fixture.CHRONICLE_STOPPED, Fixture.CHRONICLE_KILLED);
    }

    @ParameterizedTest
    @MethodSource("plainFixtures")
    void shouldHaveAllContentsWhenAReleaseWroteTheDirectory(Path release, Fixture fixture) throws IOException {
        Archives.extract(fixture.archive(release), directory);

        assertOpensTwiceWith(release, fixture, Files.readAllLines(fixture.contents(release)));
    }

    /** A node silently replays the entire AOF if it cannot use its checkpoint. The altered marker would show that. */
    @ParameterizedTest
    @MethodSource("chronicleFixtures")
    void shouldLoadTheCheckpointWhenAReleaseWroteIt(Path release, Fixture fixture) throws IOException {
        Archives.extract(fixture.archive(release), directory);
        alterMarkerInAof();

        assertOpensTwiceWith(release, fixture, Files.readAllLines(fixture.contents(release)));
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("chronicleFixtures")
    void shouldLoadTheEntireAofWhenTheCheckpointIsMissing(Path release, Fixture fixture) throws IOException {
        Archives.extract(fixture.archive(release), directory);
        alterMarkerInAof();
        Files.delete(file("checkpoint"));

        assertOpensTwiceWith(
                release,
                fixture,
                Files.readString(fixture.contents(release))
                        .replace(Fixture.MARKER_VALUE, MARKER_IN_AOF)
                        .lines()
                        .toList());
    }

    /** This is how a JDK that cannot run Chronicle Map opens the data. */
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("chronicleFixtures")
    void shouldLoadTheAofWhenChronicleStorageIsTurnedOff(Path release, Fixture fixture) throws IOException {
        Archives.extract(fixture.archive(release), directory);

        try (RedisDeployment deployment = EmbeddedRedis.builder()
                .version(Fixture.version(release))
                .directory(directory)
                .config("appendonly", "yes")
                .spec()
                .startStepped(2)) {
            deployment.clock().advance(Duration.ofSeconds(1));
            assertThat(Contents.of(deployment))
                    .containsExactlyElementsOf(Files.readAllLines(fixture.contents(release)));
        }
    }

    /** The store has no AOF, so all of this comes from a checkpoint with a field TTL index (format 1). */
    @Test
    void shouldLoadTheCheckpointWhenItHasTheTypesOfRedis88() throws IOException {
        Archives.extract(Path.of("fixtures", "chronicle-redis-8.8.zip"), directory);

        try (RedisDeployment deployment = EmbeddedRedis.builder()
                .version(ServerVersion.REDIS_8_8)
                .storage(ChronicleStorage.at(directory).expecting(1000, 8192))
                .config("appendonly", "no")
                .spec()
                .startStepped(2)) {
            ClusterNode node = deployment.node(0);
            assertThat(String.valueOf(node.execute("INFO", "keyspace"))).contains("keys=4", "subexpiry=2");
            assertThat(node.execute("HPEXPIRETIME", "small", "FIELDS", "2", "a", "b"))
                    .isEqualTo(List.of(4102444800000L, -1L));
            assertThat(node.execute("HPEXPIRETIME", "large", "FIELDS", "1", "a"))
                    .isEqualTo(List.of(4102444900000L));
            assertThat(node.execute("ARMGET", "array", "0", "5000")).isEqualTo(List.of("a", "b"));
            assertThat(node.execute("XRANGE", "stream", "-", "+")).hasToString("[[1-1, [f, v]]]");
        }
    }

    /** The second start reads what the current code wrote over the files of the release. */
    private void assertOpensTwiceWith(Path release, Fixture fixture, List<String> expected) {
        for (int start = 1; start <= 2; start++) {
            try (RedisDeployment deployment = fixture.start(release, directory, 7000 + 1000 * start, 1 + start)) {
                deployment.clock().advance(Duration.ofSeconds(1));
                assertThat(Contents.of(deployment)).as("start %d", start).containsExactlyElementsOf(expected);
            }
        }
    }

    private void alterMarkerInAof() throws IOException {
        Path aof = file(".incr.aof");
        String commands = Files.readString(aof, ISO_8859_1);
        assertThat(commands.contains(Fixture.MARKER_VALUE))
                .as("marker in %s", aof)
                .isTrue();
        Files.writeString(aof, commands.replace(Fixture.MARKER_VALUE, MARKER_IN_AOF), ISO_8859_1);
    }

    private Path file(String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static List<Arguments> inEveryRelease(Fixture... fixtures) throws IOException {
        try (Stream<Path> releases = Files.list(Path.of("fixtures"))) {
            return releases.filter(Files::isDirectory)
                    .sorted()
                    .flatMap(release -> Stream.of(fixtures).map(fixture -> Arguments.of(release, fixture)))
                    .toList();
        }
    }
}
