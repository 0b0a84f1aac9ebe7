package io.clusterjar.runtime.os;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@link FileDisk} while another program, such as a virus scanner, has its files open. */
class FileUnlinkerTest {
    private static final byte[] CONTENT = {'a'};

    @TempDir
    Path directory;

    /** Windows, on which every file is in use for some time. Time passes only in {@link #pause}. */
    private static class Scanned implements FilePlatform {
        long busyMs;
        long waitedMs;

        @Override
        public boolean locksOpenFiles() {
            return true;
        }

        @Override
        public void rename(Path source, Path target) throws IOException {
            if (waitedMs < busyMs) {
                throw new AccessDeniedException(source.toString());
            }
            FilePlatform.super.rename(source, target);
        }

        @Override
        public boolean delete(Path file) throws IOException {
            if (waitedMs < busyMs) {
                throw new FileSystemException(file.toString(), null, "Used by another process");
            }
            return FilePlatform.super.delete(file);
        }

        @Override
        public void pause(long durationNanos) {
            waitedMs += TimeUnit.NANOSECONDS.toMillis(durationNanos);
        }
    }

    @Test
    void shouldReplaceRenameAndDeleteOnceTheFileIsFree() {
        Scanned platform = new Scanned();
        try (FileDisk disk = new FileDisk(directory, "", null, platform, FileAccess.DEFAULT)) {
            platform.busyMs += 300;
            disk.replace("a", CONTENT);
            platform.busyMs += FileUnlinker.MAX_RETRY_MS;
            disk.rename("a", "b");
            assertThat(disk.list()).containsExactly("b");

            platform.busyMs += 300;
            disk.delete("b");
            assertThat(disk.list()).isEmpty();
        }
    }

    @Test
    void shouldFailWhenTheFileStaysInUse() {
        Scanned platform = new Scanned();
        platform.busyMs = Long.MAX_VALUE;
        try (FileDisk disk = new FileDisk(directory, "", null, platform, FileAccess.DEFAULT)) {
            assertThatThrownBy(() -> disk.replace("a", CONTENT)).hasMessage("replacing a: Permission denied");

            assertThat(platform.waitedMs).isEqualTo(FileUnlinker.MAX_RETRY_MS);
        }
    }

    @Test
    void shouldNotRetryWhenTheSourceIsMissing() {
        Scanned platform = new Scanned();
        try (FileDisk disk = new FileDisk(directory, "", null, platform, FileAccess.DEFAULT)) {
            assertThatThrownBy(() -> disk.rename("a", "b")).isInstanceOf(UncheckedIOException.class);

            assertThat(platform.waitedMs).isZero();
        }
    }

    @Test
    void shouldNotRetryWhereOpenFilesAreNotLocked() {
        Scanned platform = new Scanned() {
            @Override
            public boolean locksOpenFiles() {
                return false;
            }
        };
        platform.busyMs = 300;
        try (FileDisk disk = new FileDisk(directory, "", null, platform, FileAccess.DEFAULT)) {
            assertThatThrownBy(() -> disk.replace("a", CONTENT)).isInstanceOf(UncheckedIOException.class);

            assertThat(platform.waitedMs).isZero();
        }
    }

    @Test
    @EnabledOnOs(OS.WINDOWS)
    void shouldReplaceAFileOnceARealReaderHasClosedIt() throws IOException {
        FileDisk.replace(directory.resolve("a"), CONTENT, false);
        FileInputStream reader = new FileInputStream(directory.resolve("a").toFile());
        int[] pauses = {0};
        FilePlatform platform = new FilePlatform() {
            @Override
            public void pause(long durationNanos) {
                pauses[0]++;
                FileDisk.close(reader, "a");
            }
        };
        try (FileDisk disk = new FileDisk(directory, "", null, platform, FileAccess.DEFAULT)) {
            disk.replace("a", new byte[] {'b'});
        }

        assertThat(pauses[0]).isPositive();
        assertThat(directory.resolve("a")).hasContent("b");
    }
}
