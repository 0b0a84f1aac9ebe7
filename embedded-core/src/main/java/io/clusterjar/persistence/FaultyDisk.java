package io.clusterjar.persistence;

import java.io.IOException;
import java.io.UncheckedIOException;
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
    private final Disk disk;
    /** The files that the running process has open. */
    private final Set<AutoCloseable> open = new LinkedHashSet<>();

    private boolean failsFsync;
    private boolean full;
    private long syncMs;
    private Owner owner = new Owner() {};

    /** The node process that uses the disk and experiences its latency. */
    public interface Owner {
        /** Blocks the node for {@code durationMs}. */
        default void waits(long durationMs) {}

        /**
         * Runs slow work off the node's thread.
         *
         * @param atLeastMs the minimum duration on the node's clock
         * @param work the work, or null to wait only
         * @param whenDone receives null or the failure of {@code work}, on the node's thread
         */
        default void aside(long atLeastMs, @Nullable Runnable work, Consumer<@Nullable Throwable> whenDone) {
            if (work != null) {
                work.run();
            }
            whenDone.accept(null);
        }
    }

    public FaultyDisk(Disk disk) {
        this.disk = disk;
    }

    /** Attaches a node process. */
    public void serve(Owner newOwner) {
        owner = newOwner;
    }

    /** Detaches the process after any kind of exit and closes its open files, as the kernel would. */
    public void letGo() {
        for (AutoCloseable file : new ArrayList<>(open)) {
            try {
                file.close();
            } catch (Exception e) {
                throw e instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(e);
            }
        }
        open.clear();
        Annex annex = disk.annex();
        if (annex != null) {
            annex.opener().close(); // Windows cannot delete the value store's files while they are mapped
        }
        owner = new Owner() {};
    }

    /** Makes every fsync fail, including that of a file replacement. */
    public void failsFsync(boolean fails) {
        failsFsync = fails;
    }

    /** Makes every write fail with {@code ENOSPC}. */
    public void full(boolean isFull) {
        full = isFull;
    }

    /** Sets the latency of an fsync, or 0 for none. */
    public void syncMs(long durationMs) {
        syncMs = durationMs;
    }

    private void checkSpace(String name) {
        if (full) {
            throw failure("write " + name, "No space left on device");
        }
    }

    private void beforeSync(String name) {
        if (failsFsync) {
            throw failure("fsync " + name, "Input/output error");
        }
        if (syncMs > 0) {
            owner.waits(syncMs);
        }
    }

    private static DiskFailure failure(String doing, String words) {
        return new DiskFailure(doing + ": " + words);
    }

    @Override
    public @Nullable Source open(String name) {
        Source file = disk.open(name);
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
    public Appender append(String name) {
        return new OpenAppender(name, disk.append(name));
    }

    @Override
    public void rename(String from, String to) {
        disk.rename(from, to);
    }

    @Override
    public void renameLater(String from, String to, Consumer<@Nullable Throwable> whenDone) {
        Runnable rest = disk.renameNow(from, to);
        if (isInMemory()) {
            rest.run();
            whenDone.accept(null);
        } else {
            owner.aside(0, rest, whenDone);
        }
    }

    @Override
    public void delete(String name) {
        disk.delete(name);
    }

    @Override
    public void deleteLater(String name) {
        Runnable rest = disk.deleteNow(name);
        if (isInMemory()) {
            rest.run();
        } else {
            owner.aside(0, rest, failure -> {}); // if a power loss restores the file, it is deleted again
        }
    }

    @Override
    public List<String> list() {
        return disk.list();
    }

    @Override
    public String path() {
        return disk.path();
    }

    @Override
    public @Nullable Annex annex() {
        return disk.annex();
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
        letGo();
        disk.close();
    }

    /** A failure caused by an injected disk fault. */
    public static final class DiskFailure extends UncheckedIOException {
        private static final long serialVersionUID = 1L;

        DiskFailure(String message) {
            super(message, new IOException(message));
        }
    }

    private final class OpenSource implements Source {
        private final Source file;

        OpenSource(Source file) {
            this.file = file;
            open.add(this);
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
            open.remove(this);
            file.close();
        }
    }

    private final class OpenAppender implements Appender {
        private final String name;
        private final Appender file;

        OpenAppender(String name, Appender file) {
            this.name = name;
            this.file = file;
            open.add(this);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            checkSpace(name);
            file.write(bytes, offset, length);
        }

        @Override
        public void sync() {
            beforeSync(name);
            file.sync();
        }

        @Override
        public void syncLater(Consumer<@Nullable Throwable> whenDone) {
            DiskFailure failure = failsFsync ? failure("fsync " + name, "Input/output error") : null;
            if (failure == null && isInMemory()) {
                file.sync();
            }
            Runnable work = failure == null && !isInMemory() ? file::sync : null;
            owner.aside(syncMs, work, thrown -> whenDone.accept(failure == null ? thrown : failure));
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
            open.remove(this);
            file.close();
        }
    }
}
