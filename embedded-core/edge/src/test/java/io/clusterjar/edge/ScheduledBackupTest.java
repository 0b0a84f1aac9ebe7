package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.edge.internal.backup.BackupSchedule;
import io.clusterjar.edge.internal.backup.BackupScheduler;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScheduledBackupTest {
    private static final String WROTE = "wrote a backup to ";

    @TempDir
    Path directory;

    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

    private Path backups() {
        return directory.resolve("backups");
    }

    private EdgeRedisBuilder options() {
        return EdgeRedis.builder(directory.resolve("data")).listener(event -> {
            if (event.type() == EdgeEvent.Type.BACKUP) {
                events.add(event.message());
            }
        });
    }

    private String nextEvent() throws InterruptedException {
        return Objects.requireNonNull(events.poll(60, TimeUnit.SECONDS), "no event");
    }

    private Path nextBackup() throws InterruptedException {
        String event = nextEvent();
        while (!event.startsWith(WROTE)) {
            event = nextEvent();
        }
        return Path.of(event.substring(WROTE.length()));
    }

    private void recordAsOwn(Path file) throws IOException {
        String line = file.getFileName().toString().replaceFirst("backup-(\\w+)-(.*)\\.rdb", "2 $1 $2");
        Files.writeString(directory.resolve("data/backup-id"), line);
    }

    /** Renames a backup as if it had been written earlier. */
    private void age(Path file, Duration age) throws IOException {
        String time = Instant.now()
                .minus(age)
                .truncatedTo(ChronoUnit.SECONDS)
                .toString()
                .replaceAll("[-:]", "");
        recordAsOwn(Files.move(
                file, file.resolveSibling(file.getFileName().toString().replaceFirst("\\d{8}T\\d{6}Z", time))));
    }

    @Tag("slow")
    @Test
    void shouldContinueTheIntervalAfterARestartAndKeepTheLastFiles() throws Exception {
        Duration interval = Duration.ofHours(6);
        try (EdgeRedis edge = options().backups(backups(), interval, 1).start()) {
            age(nextBackup(), interval.minusSeconds(2));
            edge.client().set("stock", "7");
        }
        Path second;
        try (EdgeRedis edge = options().backups(backups(), interval, 1).start()) {
            second = nextBackup();
            assertThat(edge.health().reasons()).noneMatch(reason -> reason.contains("backup"));
        }

        try (Stream<Path> files = Files.list(backups())) {
            assertThat(files).containsExactly(second);
        }
        try (EdgeRedis restored = EdgeRedis.builder(directory.resolve("restored"))
                .restoreFrom(second)
                .start()) {
            assertThat(restored.client().get("stock")).isEqualTo("7");
        }
    }

    @Test
    @Tag("slow")
    void shouldGiveAReasonInHealthUntilABackupSucceeds() throws Exception {
        Files.writeString(backups(), "not a directory");
        try (EdgeRedis edge =
                options().backups(backups(), Duration.ofSeconds(1), 3).start()) {
            assertThat(nextEvent())
                    .contains("the scheduled backup failed", backups().toString());
            assertThat(edge.health().isReady()).isTrue();
            assertThat(edge.health().reasons()).anyMatch(reason -> reason.contains("the scheduled backup failed"));

            Files.delete(backups());

            assertThat(nextBackup()).exists();
            assertThat(edge.health().reasons()).noneMatch(reason -> reason.contains("backup"));
        }
    }

    @Test
    void shouldBeOverdueWhileALateBackupIsRunningAndCancelItWhenTheMachineCloses() throws Exception {
        try (EdgeRedis edge =
                options().backups(backups(), Duration.ofHours(6), 1).start()) {
            age(nextBackup(), Duration.ofHours(8));
            assertThat(edge.health().isLive()).isTrue();
        }
        CountDownLatch running = new CountDownLatch(1);
        try (EdgeRedis edge = options().start()) {
            BackupScheduler.start(edge.machine(), new BackupSchedule(backups(), Duration.ofHours(6), 1), file -> {
                running.countDown();
                while (!Thread.currentThread().isInterrupted()) {
                    LockSupport.park();
                }
                throw new IllegalStateException("interrupted");
            });
            assertThat(running.await(60, TimeUnit.SECONDS)).isTrue();

            assertThat(edge.health().reasons()).anyMatch(reason -> reason.contains("backup is overdue by 12"));
        }
        assertThat(events).isEmpty();
        assertThat(backups()).isDirectoryContaining("glob:**-000001-*.rdb");
    }

    @Test
    void shouldApplyALowerLimitAndKnowTheLastBackupWhenTheNextOneRunsOutOfHeap() throws Exception {
        Path first;
        try (EdgeRedis edge =
                options().backups(backups(), Duration.ofHours(6), 8).start()) {
            first = nextBackup();
            assertThat(lastSuccessSeconds(edge)).isGreaterThan(1e9);
        }
        String name = first.getFileName().toString().replaceFirst("-000001-.*", "-000002-19700101T000100Z.rdb");
        Path last = Files.copy(first, first.resolveSibling(name));
        recordAsOwn(last);

        try (EdgeRedis edge = options().start()) {
            BackupScheduler.start(edge.machine(), new BackupSchedule(backups(), Duration.ofHours(6), 1), file -> {
                throw new OutOfMemoryError("Java heap space");
            });

            assertThat(nextEvent()).contains("the scheduled backup failed", "OutOfMemoryError");
            assertThat(edge.health().isLive()).isTrue();
            assertThat(lastSuccessSeconds(edge)).isEqualTo(60);
        }
        assertThat(first).doesNotExist();
        assertThat(last).exists();
    }

    private static double lastSuccessSeconds(EdgeRedis edge) {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        new EdgeMetrics(edge).bindTo(registry);
        String name = "clusterjar.backup.last.success.timestamp";
        return registry.get(name).gauge().value();
    }

    @Test
    void shouldRefuseInvalidOptions() {
        Duration hour = Duration.ofHours(1);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> options().backups(backups(), Duration.ofMillis(999), 1))
                .withMessageContaining("interval=");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> options().backups(backups(), Duration.ofDays(367), 1))
                .withMessageContaining("366 days");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> options().backups(backups(), hour, 0))
                .withMessageContaining("keep=0");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> options().backups(backups(), hour, 10_001))
                .withMessageContaining("keep=10001");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> options().backups(Path.of(""), hour, 1))
                .withMessageContaining("directory is empty");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> options()
                        .backups(directory.resolve("data/node-1/backups"), hour, 1)
                        .start())
                .withMessageContaining("inside the directory of a node");
        options().start().close(); // the failed start has released the directory
    }
}
