package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.runtime.disk.MemoryDisk;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory disk that fails writes to selected files halfway, and asserts crash safety. A replaced file must be
 * fsynced, and so must every AOF increment in a manifest except the last.
 */
public final class StrictDisk implements Disk {
    private final Disk disk = new MemoryDisk("/data");
    private final Set<String> full = new HashSet<>();
    /** Files with writes that a power failure could lose. */
    private final Set<String> unsynced = new HashSet<>();

    private @Nullable List<Runnable> heldSyncs;

    /** Returns a list that receives all further background fsyncs, for the caller to run. */
    public List<Runnable> holdSyncs() {
        heldSyncs = new ArrayList<>();
        return heldSyncs;
    }

    /** Makes writes to the file fail with ENOSPC. */
    public void failWrites(String name) {
        full.add(name);
    }

    /** Lets writes to the file succeed again. */
    public void allowWrites(String name) {
        full.remove(name);
    }

    @Override
    public @Nullable ByteSource open(String name) {
        return disk.open(name);
    }

    @Override
    public void replace(String name, byte[] content, boolean sync) {
        if (!sync) {
            throw new AssertionError("after a loss of power " + name + " may be empty");
        }
        if (name.endsWith(".manifest")) {
            checkAllButTheLast(Bytes.text(content).split("\n"));
        }
        disk.replace(name, content, true);
    }

    private void checkAllButTheLast(String[] lines) {
        for (int i = 0; i < lines.length - 1; i++) {
            String file = lines[i].split(" ")[1];
            if (lines[i].endsWith(" i") && unsynced.contains("appendonlydir/" + file)) {
                throw new AssertionError("after a loss of power " + file + " may be cut short, and more follows");
            }
        }
    }

    @Override
    public Appender create(String name) {
        return new StrictAppender(name, disk.create(name));
    }

    @Override
    public Appender append(String name) {
        return new StrictAppender(name, disk.append(name));
    }

    @Override
    public void rename(String from, String to) {
        disk.rename(from, to);
    }

    @Override
    public void delete(String name) {
        disk.delete(name);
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
    public boolean isInMemory() {
        return true;
    }

    private final class StrictAppender implements Appender {
        private final String name;
        private final Appender file;
        private boolean closed;

        StrictAppender(String name, Appender file) {
            this.name = name;
            this.file = file;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            if (full.contains(name)) {
                file.write(bytes, offset, length / 2); // partial write
                throw Disk.failure("write " + name + ": No space left on device");
            }
            file.write(bytes, offset, length);
            unsynced.add(name);
        }

        @Override
        public void sync() {
            if (closed) {
                throw Disk.failure("fsync " + name + ": Bad file descriptor");
            }
            file.sync();
            unsynced.remove(name);
        }

        @Override
        public void syncAsync(Consumer<@Nullable Throwable> onDone) {
            if (heldSyncs == null) {
                Appender.super.syncAsync(onDone);
            } else {
                heldSyncs.add(() -> Appender.super.syncAsync(onDone));
            }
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
            closed = true;
            file.close();
        }
    }
}
