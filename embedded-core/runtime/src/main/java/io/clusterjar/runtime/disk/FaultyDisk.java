package io.clusterjar.runtime.disk;

import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.EarlierDiskException;
import io.clusterjar.engine.port.disk.OffHeapConfig;
import io.clusterjar.engine.port.disk.Volume;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.engine.util.SafeLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A disk decorator that injects faults, and closes a node's open files when its process ends. Without faults it costs
 * one field read. Used by one thread at a time, or at a safepoint.
 */
public final class FaultyDisk implements Disk {
    private static final Logger LOG = LazyLogger.of(FaultyDisk.class);

    private final Disk disk;
    /** The files that the running process has open. */
    private final Set<AutoCloseable> openFiles = new LinkedHashSet<>();

    private boolean failsFsync;
    private boolean losesUnsynced;

    /** Whether an error was injected since the last process started. */
    private boolean hasFailed;
    /** The start of the names of the files that cannot grow, or null. */
    private @Nullable String fullPrefix;

    private long syncMs;
    private Owner owner = new Owner() {};
    private boolean attached;
    private @Nullable Runnable afterExit;

    /** The node process that uses the disk and experiences its latency. */
    public interface Owner {
        /** Blocks the node for {@code durationMs}. */
        default void block(long durationMs) {}

        /**
         * Runs slow work off the node's thread.
         *
         * @param atLeastMs the minimum duration on the node's clock
         * @param work the work, or null to wait only
         * @param onDone receives null or the failure of {@code work}, on the node's thread
         */
        default void runInBackground(long atLeastMs, @Nullable Runnable work, Consumer<@Nullable Throwable> onDone) {
            if (work != null) {
                work.run();
            }
            onDone.accept(null);
        }
    }

    public FaultyDisk(Disk disk) {
        this.disk = disk;
    }

    /** Attaches a node process. */
    public void attach(Owner newOwner) {
        owner = newOwner;
        attached = true;
        hasFailed = false;
    }

    /** Sets the action that runs whenever a process has ended and its files are closed, or null for none. */
    public void setAfterExit(@Nullable Runnable action) {
        afterExit = action;
    }

    /** Detaches the process after any kind of exit and closes its open files, as the kernel would. */
    public void detach() {
        for (AutoCloseable file : new ArrayList<>(openFiles)) {
            try {
                file.close();
            } catch (Exception e) {
                throw e instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(e);
            }
        }
        openFiles.clear();
        OffHeapConfig offHeapConfig = disk.offHeapConfig();
        if (offHeapConfig != null) {
            offHeapConfig.opener().close(); // Windows cannot delete the value store's files while they are mapped
        }
        owner = new Owner() {};
        if (attached && afterExit != null) {
            afterExit.run();
        }
        attached = false;
    }

    /** Makes every fsync fail, including that of a file replacement. */
    public void setFailsFsync(boolean fails) {
        failsFsync = fails;
    }

    /** Makes a failed fsync leave the bytes only in the page cache, as Linux does. Redis does not survive that. */
    public void setLosesUnsynced(boolean loses) {
        losesUnsynced = loses;
    }

    /** Makes every write fail with {@code ENOSPC}. */
    public void setFull(boolean isFull) {
        setFullFor(isFull ? "" : null);
    }

    /** Like {@link #setFull}, but only for the files whose name has this prefix. Null ends the fault. */
    public void setFullFor(@Nullable String prefix) {
        fullPrefix = prefix;
    }
    /** Sets the latency of an fsync, or 0 for none. */
    public void setSyncMs(long durationMs) {
        syncMs = durationMs;
    }

    /** Returns the decorated disk, which the faults do not affect. */
    public Disk withoutFaults() {
        return disk;
    }

    private void checkSpace(String name) {
        if (fullPrefix != null && name.startsWith(fullPrefix)) {
            throw failure("write " + name, "No space left on device");
        }
    }

    private void beforeSync(String name) {
        if (failsFsync) {
            throw failure("fsync " + name, "Input/output error");
        }
        if (syncMs > 0) {
            owner.block(syncMs);
        }
    }

    /** Returns true if an injected error caused the last process to exit. A replica exits only at its next write. */
    public boolean explains(Throwable exit) {
        return exit instanceof InjectedDiskException || (hasFailed && exit.getCause() instanceof EarlierDiskException);
    }

    private InjectedDiskException failure(String operation, String error) {
        hasFailed = true;
        return new InjectedDiskException(operation + ": " + error);
    }

    @Override
    public @Nullable ByteSource open(String name) {
        ByteSource file = disk.open(name);
        return file == null ? null : new OpenSource(file);
    }

    @Override
    public byte @Nullable [] read(String name) {
        return disk.read(name);
    }

    @Override
    public void replace(String name, byte[] content, boolean sync) {
        checkSpace(name);
        if (sync) {
            beforeSync(name);
        }
        disk.replace(name, content, sync);
    }

    @Override
    public Appender create(String name) {
        return new OpenAppender(name, disk.create(name));
    }

    @Override
    public Appender createPrivate(String name) {
        return new OpenAppender(name, disk.createPrivate(name));
    }

    @Override
    public Appender append(String name) {
        return new OpenAppender(name, disk.append(name));
    }

    @Override
    public void writeAgain(String name, long fromBytes) {
        disk.writeAgain(name, fromBytes);
    }

    @Override
    public void rename(String from, String to) {
        disk.rename(from, to);
    }

    @Override
    public void renameAsync(String from, String to, Consumer<@Nullable Throwable> onDone) {
        Runnable deferred = disk.startRename(from, to);
        if (isInMemory()) {
            deferred.run();
            onDone.accept(null);
        } else {
            owner.runInBackground(0, deferred, onDone);
        }
    }

    @Override
    public void delete(String name) {
        disk.delete(name);
    }

    @Override
    public void deleteTemporary(String name) {
        try {
            disk.delete(name);
        } catch (UncheckedIOException e) {
            SafeLog.log(LOG, Level.WARNING, path() + ": cannot delete the temporary file " + name, e);
        }
    }

    @Override
    public void deleteAsync(String name) {
        Runnable deferred = disk.startDelete(name);
        if (isInMemory()) {
            deferred.run();
        } else {
            owner.runInBackground(0, deferred, _ -> {}); // if a power loss restores the file, it is deleted again
        }
    }

    @Override
    public List<String> list() {
        return disk.list();
    }

    @Override
    public List<String> list(String ownPrefix) {
        return disk.list(ownPrefix);
    }

    @Override
    public Volume volume() {
        return disk.volume();
    }

    @Override
    public Volume volume(String subdirectory) {
        return disk.volume(subdirectory);
    }

    @Override
    public String path() {
        return disk.path();
    }

    @Override
    public @Nullable OffHeapConfig offHeapConfig() {
        return disk.offHeapConfig();
    }

    @Override
    public boolean isInMemory() {
        return disk.isInMemory();
    }

    @Override
    public void losePower() {
        disk.losePower();
    }

    @Override
    public void close() {
        detach();
        disk.close();
    }

    /** A failure caused by an injected disk fault. */
    public static final class InjectedDiskException extends UncheckedIOException {
        private static final long serialVersionUID = 1L;

        InjectedDiskException(String message) {
            super(message, new IOException(message));
        }
    }

    private final class OpenSource implements ByteSource {
        private final ByteSource file;

        OpenSource(ByteSource file) {
            this.file = file;
            openFiles.add(this);
        }

        @Override
        public int read(byte[] into, int offset, int length) {
            return file.read(into, offset, length);
        }

        @Override
        public void skip(long bytes) {
            file.skip(bytes);
        }

        @Override
        public long lengthBytes() {
            return file.lengthBytes();
        }

        @Override
        public void close() {
            openFiles.remove(this);
            file.close();
        }
    }

    private final class OpenAppender implements Appender {
        private final String name;
        private final Appender file;

        /** The failure of a background fsync until the node receives it. The kernel reports it to no second fsync. */
        private volatile @Nullable UncheckedIOException unreported;

        OpenAppender(String name, Appender file) {
            this.name = name;
            this.file = file;
            openFiles.add(this);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            checkSpace(name);
            file.write(bytes, offset, length);
        }

        @Override
        public void preallocate(long endBytes, byte[] pattern) {
            checkSpace(name);
            file.preallocate(endBytes, pattern);
        }

        @Override
        public synchronized void sync() {
            UncheckedIOException earlier = unreported;
            if (earlier != null) {
                throw earlier;
            }
            loseIfFailing();
            beforeSync(name);
            file.sync();
        }

        private void loseIfFailing() {
            if (failsFsync && losesUnsynced) {
                file.loseUnsynced();
            }
        }

        private synchronized void syncInBackground() {
            try {
                file.sync();
            } catch (UncheckedIOException e) {
                unreported = e;
                throw e;
            }
        }

        @Override
        public void syncAsync(Consumer<@Nullable Throwable> onDone) {
            loseIfFailing();
            InjectedDiskException failure = failsFsync ? failure("fsync " + name, "Input/output error") : null;
            if (failure == null && isInMemory()) {
                file.sync();
            } else if (failure != null && losesUnsynced) {
                unreported = failure;
            }
            Runnable work = failure == null && !isInMemory() ? this::syncInBackground : null;
            owner.runInBackground(syncMs, work, thrown -> {
                if (failure != null || thrown != null) {
                    unreported = null;
                }
                onDone.accept(failure == null ? thrown : failure);
            });
        }

        @Override
        public long lengthBytes() {
            return file.lengthBytes();
        }

        @Override
        public void truncate(long lengthBytes) {
            file.truncate(lengthBytes);
        }

        @Override
        public void close() {
            openFiles.remove(this);
            file.close();
        }
    }
}
