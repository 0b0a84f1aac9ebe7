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
    private final Path path;
    private final FilePlatform platform;
    private final RandomAccessFile file;

    /** A second descriptor, on systems where syncing {@link #file} does not flush the drive. */
    private final @Nullable AsynchronousFileChannel driveSync;

    /** A second descriptor for {@code fdatasync}, once the file has padding. Any thread can sync. */
    private volatile @Nullable AsynchronousFileChannel dataSync;

    /** Opens {@code path} for writing at its start, creating it if necessary. */
    FileAppender(String name, Path path, FilePlatform platform) throws IOException {
        this.name = name;
        this.path = path;
        this.platform = platform;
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
    public void preallocate(long endBytes, byte[] pattern) {
        try {
            if (dataSync == null && driveSync == null && platform.hasDataSync()) {
                dataSync = platform.openForSync(path);
            }
            long position = file.getFilePointer();
            try {
                pad(file.length(), endBytes, pattern);
            } finally {
                file.seek(position);
            }
        } catch (IOException e) {
            throw FileDisk.failed("extending", name, e);
        }
    }

    private void pad(long startBytes, long endBytes, byte[] pattern) throws IOException {
        file.seek(startBytes);
        try {
            for (long at = startBytes; at < endBytes; ) {
                int offset = (int) (at % pattern.length);
                int length = (int) Math.min(pattern.length - offset, endBytes - at);
                file.write(pattern, offset, length);
                at += length;
            }
        } catch (IOException e) {
            file.setLength(startBytes); // the attempt must not keep the rest of the disk
            throw e;
        }
    }

    @Override
    public void sync() {
        AsynchronousFileChannel dataOnly = dataSync;
        try {
            if (dataOnly != null) {
                dataOnly.force(false); // an fsync would also commit the time of the last change
            } else if (driveSync == null) {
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
            return file.getFilePointer();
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
            AsynchronousFileChannel second = driveSync != null ? driveSync : dataSync;
            if (second != null) {
                FileDisk.close(second, name);
            }
        }
    }
}
