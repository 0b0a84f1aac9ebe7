package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.clusterjar.runtime.os.FileDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class FileDiskTest {
    @TempDir
    Path directory;

    @Test
    void shouldRefuseADirectoryThatIsInUse() {
        try (FileDisk disk = new FileDisk(directory)) {
            assertThatThrownBy(() -> new FileDisk(directory))
                    .isInstanceOf(UncheckedIOException.class)
                    .hasMessageContaining(disk.path());
        }
        new FileDisk(directory).close();
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldReportWhyADirectoryCannotBeOpened() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));
        assertThatThrownBy(() -> new FileDisk(file.resolve("node-1")))
                .hasMessageEndingWith("/file/node-1: Not a directory");
        assertThatThrownBy(() -> new FileDisk(file)).hasMessageEndingWith("/file: FileAlreadyExistsException");
    }

    @Test
    void shouldShareADirectoryAndLockByFilePath() throws IOException {
        Path file = Files.createDirectory(directory.resolve("etc")).resolve("nodes.conf");
        Path home = directory.resolve("data");
        try (FileDisk disk = new FileDisk(home, file.toString());
                FileDisk other = new FileDisk(home, "./nodes.conf")) {
            disk.replace(file.toString(), new byte[] {'a'});
            disk.replace("temp-1.rdb", new byte[] {'b'});
            other.replace("./nodes.conf", new byte[] {'c'});

            assertThat(file).hasContent("a");
            assertThat(home.resolve("nodes.conf")).hasContent("c");
            assertThat(disk.list()).contains("temp-1.rdb");
            assertThat(other.list()).doesNotContain("temp-1.rdb");
            assertThatThrownBy(() -> new FileDisk(directory, "etc/nodes.conf")).hasMessageStartingWith("locking ");
        }
    }

    /** An example is {@code lost+found} in the root of a file system. */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldSkipAnUnreadableDirectory() throws IOException {
        Path closed = Files.createDirectory(directory.resolve("lost+found"));
        Files.setPosixFilePermissions(closed, Set.of());
        assumeFalse(Files.isReadable(closed), "root may read everything");
        try (FileDisk disk = new FileDisk(directory)) {
            disk.replace("appendonlydir/a", new byte[] {'a'});
            assertThat(disk.list()).containsExactly("appendonlydir/a");
        }
    }

    @Test
    void shouldReportAnIoErrorWhenTheSystemForbidsAFileName() {
        try (FileDisk disk = new FileDisk(directory)) {
            disk.replace("temp-1.rdb", new byte[1]);
            assertThatThrownBy(() -> disk.rename("temp-1.rdb", "dump\0.rdb")).isInstanceOf(UncheckedIOException.class);
        }
    }

    @Test
    void shouldCreateAScratchDirectoryWhenItsNameHasReservedCharacters() {
        DiskFactory.Temporary scratch = (DiskFactory.Temporary) DiskFactory.temporary("orders/eu: \"a\"?");
        scratch.cleanUp();
        assertThat(scratch.path().getFileName().toString()).startsWith("orders_eu___a__");
    }

    @Test
    void shouldRejectPathTraversal() {
        try (FileDisk disk = new FileDisk(directory)) {
            assertThatThrownBy(() -> disk.read("../secret")).isInstanceOf(IllegalArgumentException.class);
        }
    }
}
