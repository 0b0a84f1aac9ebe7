package io.clusterjar.runtime.os;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.testing.OtherJvm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@link FileDisk} under the rules of other operating systems and file systems. */
class FilePlatformTest {
    private static final byte[] CONTENT = {'a'};

    private static final FilePlatform READ_ONLY = new FilePlatform() {
        @Override
        public FileChannel openLockFile(Path file) throws IOException {
            throw new FileSystemException(file.toString(), null, "Read-only file system");
        }

        @Override
        public boolean isReadOnly(Path directory) {
            return true;
        }
    };

    @TempDir
    Path directory;

    /** Linux fails the sync of the null device with {@code EINVAL}, as some file systems do for a directory. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldWriteFilesWhenADirectoryCannotBeSynced() {
        FilePlatform einval = new FilePlatform() {
            @Override
            public AsynchronousFileChannel openForSync(Path path) throws IOException {
                return FilePlatform.super.openForSync(Path.of("/dev/null"));
            }
        };
        try (FileDisk disk = new FileDisk(directory, "", null, einval, FileAccess.DEFAULT)) {
            disk.replace("a", CONTENT);
            disk.create("b").close();
            disk.rename("a", "c");
            disk.delete("b");

            assertThat(disk.list()).containsExactly("c");
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldFailWhenADirectorySyncFailsForAnotherReason() {
        FilePlatform broken = new FilePlatform() {
            @Override
            public AsynchronousFileChannel openForSync(Path path) throws IOException {
                AsynchronousFileChannel channel = FilePlatform.super.openForSync(path);
                channel.close();
                return channel;
            }
        };
        try (FileDisk disk = new FileDisk(directory, "", null, broken, FileAccess.DEFAULT)) {
            assertThatThrownBy(() -> disk.replace("a", CONTENT)).hasCauseInstanceOf(ClosedChannelException.class);
        }
    }

    @Test
    void shouldReadWithoutALockWhenAServersDirectoryIsReadOnly() throws IOException {
        Files.write(directory.resolve("dump.rdb"), CONTENT);
        try (FileDisk disk = new FileDisk(directory, "port-6379", null, READ_ONLY, FileAccess.DEFAULT)) {
            disk.delete("temp-save.rdb");

            assertThat(disk.read("dump.rdb")).isEqualTo(CONTENT);
            assertThat(directory.toFile().list()).containsExactly("dump.rdb");
        }
    }

    @Test
    void shouldRefuseAReadOnlyDirectoryWhenItIsTheStorageOfADeployment() {
        assertThatThrownBy(() -> new FileDisk(directory, "", null, READ_ONLY, FileAccess.DEFAULT))
                .hasMessageEndingWith("Read-only file system");
        new FileDisk(directory).close();
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldForceAChannelWhenSyncDoesNotFlushTheDrive() throws IOException {
        List<AsynchronousFileChannel> channels = new ArrayList<>();
        FilePlatform macOs = new FilePlatform() {
            @Override
            public boolean syncFlushesDrive() {
                return false;
            }

            @Override
            public AsynchronousFileChannel openForSync(Path path) throws IOException {
                AsynchronousFileChannel channel = FilePlatform.super.openForSync(path);
                if (!Files.isDirectory(path)) {
                    channels.add(channel);
                }
                return channel;
            }
        };
        try (FileDisk disk = new FileDisk(directory, "", null, macOs, FileAccess.DEFAULT)) {
            disk.replace("nodes.conf", CONTENT);
            try (Disk.Appender file = disk.create("log")) {
                Thread.currentThread().interrupt();
                file.sync();
                assertThat(Thread.interrupted()).isTrue();
                file.sync();
            }
            assertThat(channels).hasSize(2).noneMatch(AsynchronousFileChannel::isOpen);

            try (Disk.Appender file = disk.append("log")) {
                channels.get(2).close();
                assertThatThrownBy(file::sync).hasCauseInstanceOf(ClosedChannelException.class);
            }
        }
    }

    @Test
    void shouldStillExcludeOtherProcessesWhenASecondNodeOfThisJvmWasRefused() throws Exception {
        try (FileDisk disk = new FileDisk(directory)) {
            assertThatThrownBy(() -> new FileDisk(directory))
                    .hasMessageEndingWith("the directory is in use by another node in this JVM");

            Process other = OtherJvm.start(System.getProperty("java.home"), List.of(), Contender.class, disk.path());

            assertThat(new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .contains("the directory is in use by another process");
            assertThat(other.waitFor()).isZero();
        }
    }

    /** Tries to lock a directory and prints the result. */
    static final class Contender {
        private Contender() {}

        public static void main(String[] arguments) {
            try (FileDisk disk = new FileDisk(Path.of(arguments[0]))) {
                System.out.println("locked " + disk.path());
            } catch (UncheckedIOException e) {
                System.out.println(e.getMessage());
            }
        }
    }
}
