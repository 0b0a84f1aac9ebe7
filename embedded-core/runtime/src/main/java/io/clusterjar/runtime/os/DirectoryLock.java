package io.clusterjar.runtime.os;

import io.clusterjar.engine.util.LazyLogger;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32;

/**
 * An exclusive lock against other nodes, in this JVM and in other processes.
 *
 * <p>POSIX drops a process's lock when the process closes <em>any</em> descriptor of the file. A second node of this
 * JVM must therefore never open the lock file. It is stopped by a guard that every node takes first: a lock on one byte
 * of the parent directory. The guard is shared, so it conflicts only in the JVM's own lock table, which spans all class
 * loaders. Windows needs no guard, because its locks belong to a handle.
 */
final class DirectoryLock implements Closeable {
    private static final Logger LOG = LazyLogger.of(DirectoryLock.class);
    private static final String USED_IN_JVM = "the directory is in use by another node in this JVM";

    private final Closeable guard;
    private final FileChannel lock;

    private DirectoryLock(Closeable guard, FileChannel lock) {
        this.guard = guard;
        this.lock = lock;
    }

    /**
     * Locks {@code file} for a node that uses {@code directory}.
     *
     * @throws IOException if the file cannot be opened
     * @throws UncheckedIOException if another node holds the lock
     */
    static DirectoryLock acquire(Path file, Path directory, FilePlatform platform) throws IOException {
        Closeable guard = guard(file, directory);
        try {
            return new DirectoryLock(guard, lock(platform.openLockFile(file), directory));
        } catch (IOException | RuntimeException e) {
            closeAfter(e, guard);
            throw e;
        }
    }

    private static Closeable guard(Path file, Path directory) throws IOException {
        Path parent = file.resolveSibling("");
        if (!DirectorySync.isPosix(parent) || !Files.isReadable(parent)) {
            return () -> {};
        }
        CRC32 position = new CRC32();
        position.update(String.valueOf(file.getFileName()).getBytes(StandardCharsets.UTF_8));
        FileChannel channel = FileChannel.open(parent, StandardOpenOption.READ);
        try {
            channel.tryLock(position.getValue(), 1, true);
        } catch (OverlappingFileLockException e) {
            throw lockFailed(channel, directory, new IOException(USED_IN_JVM, e));
        } catch (IOException e) {
            LOG.log(Level.DEBUG, parent + ": the file system does not support locking this directory", e);
        }
        return channel;
    }

    private static FileChannel lock(FileChannel channel, Path directory) {
        try {
            if (channel.tryLock() == null) {
                throw new IOException("the directory is in use by another process");
            }
            return channel;
        } catch (OverlappingFileLockException e) {
            throw lockFailed(channel, directory, new IOException(USED_IN_JVM, e));
        } catch (IOException e) {
            throw lockFailed(channel, directory, e);
        }
    }

    private static UncheckedIOException lockFailed(FileChannel channel, Path directory, IOException cause) {
        closeAfter(cause, channel);
        return FileDisk.failed("locking", directory.toString(), cause);
    }

    private static void closeAfter(Exception failure, Closeable channel) {
        try {
            channel.close();
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    /** Releases the lock. Closing twice has no effect. */
    @Override
    public void close() throws IOException {
        try {
            lock.close();
        } finally {
            guard.close();
        }
    }
}
