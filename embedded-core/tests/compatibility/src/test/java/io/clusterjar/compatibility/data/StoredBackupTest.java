package io.clusterjar.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.Upstream;
import io.clusterjar.edge.internal.options.EdgeHandles;
import io.clusterjar.edge.internal.remote.RemoteData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The backups that a release wrote still restore. */
class StoredBackupTest {
    @TempDir
    Path directory;

    static List<Path> releases() throws IOException {
        try (Stream<Path> all = Files.list(Path.of("edge-fixtures"))) {
            return all.filter(release -> Files.exists(release.resolve(EdgeFixture.BACKUP)))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void shouldRestoreAtTheStartAndIntoARunningMachine(Path release) throws IOException {
        Path backup = release.resolve(EdgeFixture.BACKUP);
        try (EdgeRedis edge =
                EdgeFixture.MACHINE.machine(directory).restoreFrom(backup).start()) {
            assertHasAllKeys(edge, release);
            edge.client().execute("FLUSHALL");

            RemoteData.restore(Upstream.at("127.0.0.1", edge.port()), backup, directory.resolve("old.rdb"));

            assertHasAllKeys(edge, release);
        }
    }

    static List<Arguments> unfinishedRestores() throws IOException {
        return EdgeFixture.UNFINISHED.releasesAndEndings();
    }

    @ParameterizedTest
    @MethodSource("unfinishedRestores")
    void shouldNameEveryFileWhenARestoreIsUnfinished(Path release, EdgeFixture.Ending ending) throws IOException {
        Archives.extract(EdgeFixture.UNFINISHED.archive(release, ending), directory);

        try (EdgeRedis edge = EdgeFixture.UNFINISHED.machine(directory).start()) {
            EdgeHandles.deployment(edge)
                    .await()
                    .until(
                            "health reports the restore",
                            () -> edge.health().reasonCodes().contains("RESTORE_UNFINISHED"));

            assertThat(edge.health().reasons().toString())
                    .contains(
                            "finish it with `clusterjar edge restore /backups/new.rdb --replace --member 127.0.0.1:6379`",
                            "undo it with `clusterjar edge restore /backups/old.rdb ",
                            "are in /backups/interim.rdb");
            assertHasAllKeys(edge, release);
        }
    }

    private static void assertHasAllKeys(EdgeRedis edge, Path release) throws IOException {
        assertThat(Contents.of(edge.client().withTimeout(Duration.ofMinutes(1)), EdgeFixture.HASH_TAGS))
                .containsExactlyElementsOf(Files.readAllLines(EdgeFixture.contents(release)));
    }
}
