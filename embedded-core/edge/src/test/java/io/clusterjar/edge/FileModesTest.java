package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.edge.internal.remote.RemoteData;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Checks the modes of what a machine creates in directories that every user can read. */
@Tag("slow")
@DisabledOnOs(OS.WINDOWS)
class FileModesTest {
    private static final String PUBLIC = "rwxr-xr-x";
    private static final Set<String> WITHOUT_DATA = Set.of(".lock", "backup-id", "restored-from");

    @TempDir
    Path directory;

    private Path volume(String name) throws IOException {
        return Files.setPosixFilePermissions(
                Files.createDirectories(directory.resolve(name)), PosixFilePermissions.fromString(PUBLIC));
    }

    private static String modeOf(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    /** The entries of the volume hide whatever they contain. */
    private static void assertPrivateEntries(Path volume) throws IOException {
        assertThat(modeOf(volume)).isEqualTo(PUBLIC);
        try (Stream<Path> entries = Files.list(volume)) {
            assertThat(entries.filter(entry -> !WITHOUT_DATA.contains(String.valueOf(entry.getFileName()))))
                    .isNotEmpty()
                    .allSatisfy(entry -> assertThat(modeOf(entry)).endsWith("------"));
        }
    }

    @Test
    void shouldHideTheDataTheOutboxAndTheBackupsWhenTheUserCreatedTheDirectories() throws Exception {
        Path data = volume("data");
        Path backups = volume("backups");
        try (EdgeRedis edge = EdgeRedis.builder(data)
                .port(FreePorts.next())
                .outbox(OutboxFixture.OFFLINE, "events")
                .backups(backups, Duration.ofHours(1), 1)
                .start()) {
            OutboxFixture.add(edge, 0, 1);
            Poll.until("a scheduled backup exists", () -> {
                try (Stream<Path> files = Files.list(backups)) {
                    return files.anyMatch(
                            file -> String.valueOf(file.getFileName()).startsWith("backup-"));
                }
            });
            edge.backup(backups.resolve("api.rdb"));
            edge.backup(backups.resolve("new/api.rdb"));
            RemoteData.backUp(Upstream.at("127.0.0.1", edge.port()), backups.resolve("command.rdb"), true);
        }
        assertPrivateEntries(data);
        assertPrivateEntries(backups);

        Path restored = volume("restored");
        EdgeRedis.builder(restored)
                .restoreFrom(backups.resolve("api.rdb"))
                .start()
                .close();
        assertPrivateEntries(restored);

        EdgeRedis.builder(restored.resolve("new"))
                .restoreFrom(backups.resolve("api.rdb"))
                .start()
                .close();
        assertPrivateEntries(restored);
    }

    @Test
    void shouldHideTheDataWhenTheUserCreatedTheDirectoryOfTheNode() throws IOException {
        Path node = volume("data/node-1");
        try (EdgeRedis edge =
                EdgeRedis.builder(directory.resolve("data")).chronicle(100, 100).start()) {
            edge.client().set("card", "4111");
            edge.client().execute("SAVE");
        }
        assertPrivateEntries(node);
    }

    @Test
    void shouldHideTheDirectoriesOfAMachineOfASite() throws IOException {
        Path parent = volume("parent");
        int port = FreePorts.consecutive(1);

        EdgeRedis.builder(parent.resolve("data"))
                .port(port)
                .peers("127.0.0.1:" + port)
                .start()
                .close();

        assertPrivateEntries(parent);
        assertThat(modeOf(parent.resolve("data/node-1"))).isEqualTo("rwx------");
    }

    @Test
    void shouldKeepTheDefaultModesInATestDeployment() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .engine(NodeEngine.EMBEDDED)
                .directory(directory.resolve("data"))
                .start()) {
            redis.exportData(directory.resolve("export.rdb"));
        }

        assertThat(modeOf(directory.resolve("data/node-1")))
                .isEqualTo(modeOf(Files.createDirectory(directory.resolve("plain"))));
        assertThat(modeOf(directory.resolve("export.rdb")))
                .isEqualTo(modeOf(Files.createFile(directory.resolve("plain.rdb"))));
    }
}
