package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.runtime.disk.FaultyDisk;
import io.clusterjar.runtime.disk.MemoryDisk;
import io.clusterjar.runtime.os.FileDisk;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Contract tests for every {@code Disk} implementation. */
class DiskTest {
    private static final int LONG_BYTES = 1_000_000;

    enum Kind {
        MEMORY,
        DIRECTORY,
        FAULTY;

        Disk open(Path directory) {
            return switch (this) {
                case MEMORY -> new MemoryDisk("/data");
                case DIRECTORY -> new FileDisk(directory);
                case FAULTY -> new FaultyDisk(new FileDisk(directory));
            };
        }
    }

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource
    void shouldReadWhatWasReplaced(Kind kind) {
        try (Disk disk = kind.open(directory)) {
            assertThat(disk.read("nodes.conf")).isNull();
            assertThat(disk.open("nodes.conf")).isNull();
            disk.replace("nodes.conf", StreamRecorder.bytes("old and long"));
            disk.replace("nodes.conf", StreamRecorder.bytes("new"));
            disk.replace("appendonlydir/base.rdb", StreamRecorder.bytes("base"), false);
            assertThat(disk.read("nodes.conf")).isEqualTo(StreamRecorder.bytes("new"));
            assertThat(disk.list()).containsExactly("appendonlydir/base.rdb", "nodes.conf");
            disk.delete("nodes.conf");
            disk.delete("nodes.conf");
            assertThat(disk.list()).containsExactly("appendonlydir/base.rdb");
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldAppendAndTruncate(Kind kind) {
        try (Disk disk = kind.open(directory)) {
            write(disk.append("log"), "one");
            Disk.Appender appender = disk.append("log");
            appender.write(StreamRecorder.bytes("-two-"), 1, 3);
            appender.sync();
            assertThat(appender.lengthBytes()).isEqualTo(6);
            appender.truncate(4);
            appender.write(StreamRecorder.bytes("!"), 0, 1);
            appender.close();
            assertThat(disk.read("log")).isEqualTo(StreamRecorder.bytes("onet!"));
            write(disk.create("log"), "anew");
            assertThat(disk.read("log")).isEqualTo(StreamRecorder.bytes("anew"));
        }
    }

    private static void write(Disk.Appender file, String text) {
        file.write(StreamRecorder.bytes(text), 0, text.length());
        file.close();
    }

    @ParameterizedTest
    @EnumSource
    void shouldReadTheContentAsOfOpening(Kind kind) {
        byte[] content = new byte[LONG_BYTES];
        for (int i = 0; i < content.length; i++) {
            content[i] = (byte) (i * 31 + (i >> 8));
        }
        try (Disk disk = kind.open(directory)) {
            Disk.Appender file = disk.create("long");
            for (int at = 0, piece = 1; at < LONG_BYTES; at += piece, piece = Math.min(piece * 3, LONG_BYTES - at)) {
                file.write(content, at, piece);
            }
            ByteSource source = disk.open("long");
            assertThat(source).isNotNull();
            file.write(content, 0, 10);
            file.close();
            if (kind == Kind.MEMORY || !OS.WINDOWS.isCurrentOs()) { // Windows cannot delete an open file
                disk.delete("long");
                assertThat(disk.open("long")).isNull();
            }

            assertThat(source.lengthBytes()).isEqualTo(LONG_BYTES);
            byte[] read = new byte[LONG_BYTES + 5];
            int at = 0;
            for (int count; (count = source.read(read, at, Math.min(700_001, read.length - at))) > 0; ) {
                at += count;
            }
            assertThat(at).isEqualTo(LONG_BYTES);
            assertThat(java.util.Arrays.copyOf(read, at)).isEqualTo(content);
            source.close();
            source.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldReplaceTheTargetOnRename(Kind kind) {
        try (Disk disk = kind.open(directory)) {
            disk.replace("dump.rdb", StreamRecorder.bytes("old"));
            write(disk.create("temp"), "new");
            disk.rename("temp", "dump.rdb");
            assertThat(disk.list()).containsExactly("dump.rdb");
            assertThat(disk.read("dump.rdb")).isEqualTo(StreamRecorder.bytes("new"));
            assertThatThrownBy(() -> disk.rename("temp", "dump.rdb")).isInstanceOf(UncheckedIOException.class);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldCallBackAfterABackgroundSync(Kind kind) {
        try (Disk disk = kind.open(directory)) {
            List<@Nullable Throwable> results = new ArrayList<>();
            Disk.Appender file = disk.create("log");
            file.write(StreamRecorder.bytes("x"), 0, 1);
            file.syncAsync(results::add);
            file.close();
            assertThat(results).hasSize(1).containsOnlyNulls();
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepTheTargetWhenTheSourceOfARenameIsMissing(Kind kind) {
        try (Disk disk = kind.open(directory)) {
            disk.replace("dump.rdb", new byte[3]);

            assertFails(() -> disk.rename("missing", "dump.rdb"), "missing");

            assertThat(disk.read("dump.rdb")).hasSize(3);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"DIRECTORY", "FAULTY"})
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Each failure is retried for seconds")
    void shouldFailAndChangeNothingWhenANameHasTheWrongType(Kind kind) {
        try (Disk disk = kind.open(directory)) {
            disk.replace("folder/file", new byte[3]);
            disk.replace("file", new byte[4]);

            failInEveryWay(disk);

            assertThat(disk.read("folder/file")).hasSize(3);
            assertThat(disk.read("file")).hasSize(4);
            assertThat(disk.list()).containsExactly("file", "folder/file");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"DIRECTORY", "FAULTY"})
    @EnabledOnOs(OS.LINUX)
    void shouldKeepNoDescriptorWhenOperationsFail(Kind kind) throws IOException {
        try (Disk disk = kind.open(directory)) {
            disk.replace("folder/file", new byte[3]);
            disk.replace("file", new byte[4]);
            long ofLock = countDescriptors();

            failInEveryWay(disk);
            assertFails(() -> kind.open(directory), "in use");

            assertThat(countDescriptors()).isPositive().isEqualTo(ofLock);
        }
        assertThat(countDescriptors()).isZero();
    }

    private static void failInEveryWay(Disk disk) {
        for (String name : List.of("folder", "file/below")) {
            assertFails(() -> disk.create(name), name);
            assertFails(() -> disk.append(name), name);
            assertFails(() -> disk.replace(name, new byte[1]), name);
            assertFails(() -> disk.rename("folder/file", name), "folder/file");
        }
        assertFails(() -> disk.open("folder"), "folder");
        assertFails(() -> disk.delete("folder"), "folder");
        assertFails(() -> disk.rename("missing", "file"), "missing");
    }

    /** Counts this JVM's descriptors of the directory and its files. */
    private long countDescriptors() throws IOException {
        Path root = directory.toRealPath();
        long count = 0;
        for (File descriptor : Objects.requireNonNull(new File("/proc/self/fd").listFiles())) {
            count += descriptor.getCanonicalFile().toPath().startsWith(root) ? 1 : 0;
        }
        return count;
    }

    @ParameterizedTest
    @EnumSource(names = {"DIRECTORY", "FAULTY"})
    @EnabledOnOs(OS.LINUX)
    void shouldReportEachFailedWriteWhenTheDeviceIsFull(Kind kind) throws IOException {
        Files.createSymbolicLink(directory.resolve("log"), Path.of("/dev/full"));
        try (Disk disk = kind.open(directory);
                Disk.Appender log = disk.append("log")) {
            disk.replace("promise", new byte[3]);
            Files.createSymbolicLink(directory.resolve(".temp-promise"), Path.of("/dev/full"));

            assertFails(() -> log.write(new byte[1], 0, 1), "writing log");
            assertFails(log::sync, "syncing log");
            assertFails(() -> disk.replace("promise", new byte[1]), "replacing promise");

            assertThat(disk.read("promise")).hasSize(3);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"DIRECTORY", "FAULTY"})
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Symbolic links need a privilege")
    void shouldFailInsteadOfLookingEmptyWhenALinkIsBroken(Kind kind) throws IOException {
        Path target = Files.createDirectory(directory.resolve("target"));
        Files.createSymbolicLink(target.resolve("loop"), Path.of("loop"));
        Files.createSymbolicLink(target.resolve("dangling"), Path.of("missing"));
        try (Disk disk = kind.open(Files.createSymbolicLink(directory.resolve("link"), target))) {
            disk.replace("file", new byte[1]);
            assertThat(disk.list()).containsExactly("file");
            assertThat(disk.read("dangling"))
                    .as("Redis starts without such an RDB")
                    .isNull();
            assertFails(() -> disk.read("loop"), "loop");
            assertFails(() -> disk.create("dangling/file"), "symbolic link");

            Files.move(target, directory.resolve("away"));

            assertFails(disk::list, "listing");
            assertFails(() -> disk.replace("file", new byte[1]), "symbolic link");
            assertThat(target).doesNotExist();
        }
    }

    private static void assertFails(ThrowingCallable operation, String text) {
        assertThatThrownBy(operation).isInstanceOf(UncheckedIOException.class).hasMessageContaining(text);
    }
}
