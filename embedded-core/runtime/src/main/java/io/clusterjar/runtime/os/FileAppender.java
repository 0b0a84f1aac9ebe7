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

    /** A second descriptor, on systems where syncing {@link #file} does not flush the drive, or is slower. */
    private final @Nullable AsynchronousFileChannel syncChannel;

    /** True if a sync leaves out the time of the last change, like the {@code fdatasync} of Redis. */
    private final boolean syncsDataOnly;

    /** Opens {@code path} for writing at its start, creating it if necessary. */
    FileAppender(String name, Path path, FilePlatform platform) throws IOException {
        this.name = name;
        syncsDataOnly = platform.syncFlushesDrive() && platform.hasDataSync();
        file = new RandomAccessFile(path.toFile(), "rw");
        try {
            syncChannel = syncsDataOnly || !platform.syncFlushesDrive() ? platform.openForSync(path) : null;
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
        try {
            if (syncChannel == null) {
                file.getFD().sync();
            } else {
                syncChannel.force(!syncsDataOnly);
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
            if (syncChannel != null) {
                FileDisk.close(syncChannel, name);
            }
        }
    }
}
