package io.clusterjar.runtime.os;

import io.clusterjar.engine.port.disk.Disk;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Appends to a real file. */
final class FileAppender implements Disk.Appender {
    private final String name;
    private final RandomAccessFile file;

    /** A second descriptor, on systems where syncing {@link #file} does not flush the drive. */
    private final @Nullable AsynchronousFileChannel driveSync;

    /** Opens {@code path} for writing at its start, creating it if necessary. */
    FileAppender(String name, Path path, FilePlatform platform) throws IOException {
        this.name = name;
        file = new RandomAccessFile(path.toFile(), "rw");
        try {
            driveSync = platform.syncFlushesDrive() ? null : platform.openForSync(path);
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        try {
            for (int written = 0; written < length; written += FileDisk.MAX_IO_BYTES) {
                file.write(bytes, offset + written, Math.min(FileDisk.MAX_IO_BYTES, length - written));
            }
        } catch (IOException e) {
            throw FileDisk.failed("writing", name, e);
        }
    }

    @Override
    public void sync() {
        try {
            if (driveSync == null) {
                file.getFD().sync();
            } else {
                driveSync.force(true);
            }
        } catch (IOException e) {
            throw FileDisk.failed("syncing", name, e);
        }
    }

    @Override
    public long lengthBytes() {
        try {
            return file.length();
        } catch (IOException e) {
            throw FileDisk.failed("measuring", name, e);
        }
    }

    @Override
    public void truncate(long lengthBytes) {
        try {
            if (lengthBytes < file.length()) {
                file.setLength(lengthBytes);
            }
            file.seek(file.length());
        } catch (IOException e) {
            throw FileDisk.failed("truncating", name, e);
        }
    }

    @Override
    public void close() {
        try {
            FileDisk.close(file, name);
        } finally {
            if (driveSync != null) {
                FileDisk.close(driveSync, name);
            }
        }
    }
}
