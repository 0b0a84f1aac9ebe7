package io.clusterjar.server;

import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.runtime.os.FileDisk;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A server's disk, which {@code CONFIG SET dir} moves to another directory. As after {@code chdir}, open files stay
 * where they are and names refer to the new directory. A save or full synchronisation in progress finishes in its
 * original directory, as Redis' child process does. Used by one thread at a time.
 */
final class MovableDisk implements Disk {
    private static final String TEMPORARY_PREFIX = "temp-";

    private final String lockName;
    /** The disk on which each temporary file was created, until the file is renamed or deleted. */
    private final Map<String, Disk> temporaryFiles = new HashMap<>();

    private Path directory;
    private FileDisk current;

    /** @throws UncheckedIOException if another server holds {@code lockName} in the directory */
    MovableDisk(Path directory, String lockName) {
        this.lockName = lockName;
        this.directory = directory;
        current = new FileDisk(directory, lockName);
    }

    /**
     * Moves to an existing directory and takes the lock there.
     *
     * @throws UncheckedIOException if another server holds the lock; the disk then stays where it is
     */
    void moveTo(Path target) {
        // The lock is released first because it may be the same file: its name can be an absolute path.
        current.close();
        try {
            current = new FileDisk(target, lockName);
            directory = target;
        } catch (UncheckedIOException e) {
            current = new FileDisk(directory, lockName);
            throw e;
        }
    }

    private Disk diskOf(String name) {
        return temporaryFiles.getOrDefault(name, current);
    }

    @Override
    public @Nullable ByteSource open(String name) {
        return diskOf(name).open(name);
    }

    @Override
    public void replace(String name, byte[] content, boolean sync) {
        current.replace(name, content, sync);
    }

    @Override
    public Appender create(String name) {
        Appender file = current.create(name);
        if (name.startsWith(TEMPORARY_PREFIX)) {
            temporaryFiles.put(name, current);
        }
        return file;
    }

    @Override
    public Appender append(String name) {
        return diskOf(name).append(name);
    }

    @Override
    public void rename(String from, String to) {
        startRename(from, to).run();
    }

    @Override
    public Runnable startRename(String from, String to) {
        Runnable sync = diskOf(from).startRename(from, to);
        temporaryFiles.remove(from);
        return sync;
    }

    @Override
    public void delete(String name) {
        startDelete(name).run();
    }

    @Override
    public Runnable startDelete(String name) {
        Runnable sync = diskOf(name).startDelete(name);
        temporaryFiles.remove(name);
        return sync;
    }

    @Override
    public List<String> list() {
        return current.list();
    }

    @Override
    public List<String> list(String ownPrefix) {
        return current.list(ownPrefix);
    }

    @Override
    public String path() {
        return current.path();
    }

    @Override
    public void close() {
        current.close();
    }
}
