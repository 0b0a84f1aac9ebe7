package io.clusterjar.runtime.os;

import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.locks.LockSupport;

/**
 * File operations that differ between operating systems and file systems. The default methods use this machine; a test
 * overrides them to impose the rules of another system. Thread-safe.
 */
interface FilePlatform {
    FilePlatform SYSTEM = new FilePlatform() {};

    /** Opens a lock file, creating it if necessary. */
    default FileChannel openLockFile(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /** Returns true if the directory exists and this process cannot create files in it. */
    default boolean isReadOnly(Path directory) {
        return Files.isDirectory(directory) && !Files.isWritable(directory);
    }

    /** Returns true if a file cannot be renamed, replaced or deleted while another process has it open. */
    default boolean locksOpenFiles() {
        return System.getProperty("os.name", "").startsWith("Windows");
    }

    default void rename(Path source, Path target) throws IOException {
        Files.move(source, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    default boolean delete(Path file) throws IOException {
        return Files.deleteIfExists(file);
    }

    /** Waits before a retry. */
    default void pause(long durationNanos) {
        LockSupport.parkNanos(durationNanos);
    }

    /** Returns true if {@link java.io.FileDescriptor#sync} flushes the drive's cache. On macOS it does not. */
    default boolean syncFlushesDrive() {
        return !System.getProperty("os.name", "").startsWith("Mac");
    }

    /** Returns true if a channel of {@link #openForSync} can make the data of a file durable without its times. */
    default boolean hasDataSync() {
        return System.getProperty("os.name", "").startsWith("Linux");
    }

    /**
     * Opens a file or directory for {@link AsynchronousFileChannel#force}. That call is synchronous and starts no
     * thread. Unlike {@link FileChannel#force}, it does not close the channel when the calling thread is interrupted.
     */
    default AsynchronousFileChannel openForSync(Path path) throws IOException {
        return AsynchronousFileChannel.open(path, StandardOpenOption.READ);
    }
}
