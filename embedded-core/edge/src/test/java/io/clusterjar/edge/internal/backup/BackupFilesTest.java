package io.clusterjar.edge.internal.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupFilesTest {
    private static final Instant NOW = Instant.parse("2026-01-31T02:00:00Z");

    private final List<String> warnings = new ArrayList<>();

    @TempDir
    Path data;

    @TempDir
    Path backups;

    private static void write(Path file) {
        assertThatCode(() -> {
                    Files.createDirectories(file.getParent());
                    Files.writeString(file, "data");
                })
                .doesNotThrowAnyException();
    }

    private List<Path> list() throws IOException {
        try (Stream<Path> files = Files.list(backups)) {
            return files.toList();
        }
    }

    @Test
    void shouldContinueTheFilesOfTheFirstFormat() throws IOException {
        Files.writeString(data.resolve("backup-id"), "1 3fa94c1e\n");
        write(backups.resolve("backup-3fa94c1e-000012-20260130T020000Z.rdb"));
        write(backups.resolve("temp-backup-3fa94c1e-unfinished/temp-left-by-a-kill.rdb"));
        BackupFiles files = new BackupFiles(data, backups, warnings::add);

        assertThat(files.lastTime()).isEqualTo("2026-01-30T02:00:00Z");
        files.add(NOW, BackupFilesTest::write);
        files.prune(1);

        assertThat(list()).containsExactly(backups.resolve("backup-3fa94c1e-000013-20260131T020000Z.rdb"));
    }

    @Test
    void shouldContinueTheFilesOfTheSecondFormat() throws IOException {
        Files.writeString(data.resolve("backup-id"), "2 3fa94c1e 000012-20260130T020000Z\n");
        write(backups.resolve("backup-3fa94c1e-000012-20260130T020000Z.rdb"));

        BackupFiles files = new BackupFiles(data, backups, warnings::add);
        files.add(NOW, BackupFilesTest::write);
        files.prune(1);

        assertThat(list()).containsExactly(backups.resolve("backup-3fa94c1e-000013-20260131T020000Z.rdb"));
        assertThat(data.resolve("backup-id")).hasContent("2 3fa94c1e 000013-20260131T020000Z");
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepTheFilesOfAClone(boolean atTheSameTime, @TempDir Path cloned) throws IOException {
        BackupFiles original = new BackupFiles(data, backups, warnings::add);
        original.add(NOW.minusSeconds(60), BackupFilesTest::write);
        Files.copy(data.resolve("backup-id"), cloned.resolve("backup-id"));
        BackupFiles clone = new BackupFiles(cloned, backups, warnings::add);
        Path ofOriginal = backups.resolve(Files.readString(data.resolve("backup-id"))
                .replaceFirst("(?s)2 (\\w+) .*", "backup-$1-000002-20260131T020000Z.rdb"));

        if (!atTheSameTime) {
            original.add(NOW, BackupFilesTest::write);
        }
        clone.add(NOW, file -> {
            if (atTheSameTime) {
                assertThatCode(() -> original.add(NOW, BackupFilesTest::write)).doesNotThrowAnyException();
            }
            write(file);
        });
        clone.add(NOW, BackupFilesTest::write);
        clone.prune(1);

        assertThat(list()).hasSize(3).contains(ofOriginal);
        assertThat(warnings).singleElement().asString().contains("a clone");
    }

    @Test
    void shouldGiveUpTheOldestFilesButNotTheLastOrTheOnlyLargeOne() throws IOException {
        BackupFiles files = new BackupFiles(data, backups, warnings::add);
        for (int size : List.of(900, 11, 12, 13)) {
            Files.write(files.add(NOW, BackupFilesTest::write), new byte[size]);
        }

        assertThat(files.deleteOldest()).asString().contains("-000002-");
        assertThat(files.deleteOldest()).asString().contains("-000003-");
        assertThat(files.deleteOldest()).isNull();
    }

    @Test
    void shouldKeepTheLastFilesWhenTheClockHasStepped() throws IOException {
        BackupFiles files = new BackupFiles(data, backups, warnings::add);
        files.add(NOW.plus(Duration.ofDays(9000)), BackupFilesTest::write);
        Path second = files.add(NOW, BackupFilesTest::write);
        Path third = files.add(Instant.EPOCH, BackupFilesTest::write);

        files.prune(2);

        assertThat(list()).containsExactlyInAnyOrder(second, third);
    }

    @Test
    void shouldKeepTheLastFileBeforeEachLossOfMostData() throws IOException {
        assertThat(sizesAfterBackupsOf(1000, 900, 0, 0, 0)).containsExactlyInAnyOrder(900L, 0L, 0L);
        assertThat(sizesAfterBackupsOf(400, 400, 10, 10, 10)).containsExactlyInAnyOrder(900L, 400L, 10L, 10L);
    }

    @Test
    void shouldKeepNoFurtherFileWhenTheDataHasReturnedOrShrinksSlowly() throws IOException {
        assertThat(sizesAfterBackupsOf(1000, 0, 0, 500)).containsExactlyInAnyOrder(0L, 500L);
        assertThat(sizesAfterBackupsOf(400, 250, 150, 100)).containsExactlyInAnyOrder(150L, 100L);
    }

    private List<Long> sizesAfterBackupsOf(int... sizes) throws IOException {
        BackupFiles files = new BackupFiles(data, backups, warnings::add);
        for (int size : sizes) {
            Files.write(files.add(NOW, BackupFilesTest::write), new byte[size]);
            files.prune(2);
        }
        return list().stream().map(file -> file.toFile().length()).toList();
    }

    @Test
    void shouldDeleteOnlyItsOwnFiles(@TempDir Path otherData) throws IOException {
        Path foreign = new BackupFiles(otherData, backups, warnings::add).add(NOW, BackupFilesTest::write);
        BackupFiles files = new BackupFiles(data, backups, warnings::add);
        Path copy = Files.copy(files.add(NOW, BackupFilesTest::write), backups.resolve("backup-before-upgrade.rdb"));
        BackupFiles restarted = new BackupFiles(data, backups, warnings::add);
        Path last = restarted.add(NOW, BackupFilesTest::write);

        restarted.prune(1);

        assertThat(list()).containsExactlyInAnyOrder(foreign, copy, last);
    }

    @Test
    void shouldLeaveOnlyTheGoodFilesWhenABackupFails() throws IOException {
        BackupFiles files = new BackupFiles(data, backups, warnings::add);
        Path good = files.add(NOW, BackupFilesTest::write);

        assertThatThrownBy(() -> files.add(NOW, file -> {
                    write(file);
                    throw new IllegalStateException("full");
                }))
                .hasMessage("full");

        assertThat(list()).containsExactly(good);
    }

    @Test
    void shouldContinueTheIntervalUnlessTheClockIsBeforeTheLastBackup() {
        BackupSchedule schedule = new BackupSchedule(backups, Duration.ofHours(6), 1);

        assertThat(schedule.delayAfter(null, NOW)).isZero();
        assertThat(schedule.delayAfter(NOW.minus(Duration.ofHours(2)), NOW)).hasHours(4);
        assertThat(schedule.delayAfter(NOW.minus(Duration.ofHours(7)), NOW)).hasHours(-1);
        assertThat(schedule.delayAfter(Instant.MIN, NOW)).hasHours(-6);
        assertThat(schedule.delayAfter(NOW.plus(Duration.ofDays(400)), NOW)).isZero();
    }
}
