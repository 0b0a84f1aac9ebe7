package io.clusterjar.api.support;

import io.clusterjar.engine.persistence.rdb.MemoryBlobStore;
import io.clusterjar.engine.port.disk.BlobStore;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.OffHeapConfig;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A disk with Windows semantics: an open or mapped file cannot be renamed, replaced or deleted. */
public final class WindowsDisk implements Disk {
    private static final String MAPPED_FILE = "values/values-0.map";

    private final Disk disk;
    private final List<String> violations;
    /** One entry per handle. */
    private final List<String> open = new ArrayList<>();

    private @Nullable OffHeapConfig annex;

    /** Wraps {@code disk}, and adds each refused operation to {@code violations}. */
    public WindowsDisk(Disk disk, List<String> violations) {
        this.disk = disk;
        this.violations = violations;
    }

    /** Adds a value store whose file counts as open until its opener is closed. */
    public WindowsDisk withValueStore(long tailBytes) {
        BlobStore.Opener blobs = new MemoryBlobStore().opener();
        BlobStore.Opener mapping = new BlobStore.Opener() {
            @Override
            public BlobStore open(boolean cleanShutdown) {
                map();
                return blobs.open(cleanShutdown);
            }

            @Override
            public BlobStore create() {
                map();
                return blobs.create();
            }

            private void map() {
                close();
                disk.replace(MAPPED_FILE, new byte[1]);
                open.add(MAPPED_FILE);
            }

            @Override
            public void close() {
                open.remove(MAPPED_FILE);
                blobs.close();
            }
        };
        annex = new OffHeapConfig(mapping, 1 << 20, tailBytes);
        return this;
    }

    private void requireClosed(String operation, String name) {
        if (open.contains(name)) {
            violations.add(operation + " " + name);
            throw Disk.failure(operation + " " + name + ": the file is in use");
        }
    }

    @Override
    public @Nullable ByteSource open(String name) {
        ByteSource source = disk.open(name);
        return source == null ? null : new Reader(name, source);
    }

    @Override
    public void replace(String name, byte[] content, boolean sync) {
        requireClosed("replacing", name);
        disk.replace(name, content, sync);
    }

    @Override
    public Appender create(String name) {
        return new Writer(name, disk.create(name));
    }

    @Override
    public Appender append(String name) {
        return new Writer(name, disk.append(name));
    }

    @Override
    public void rename(String from, String to) {
        requireClosed("renaming", from);
        requireClosed("replacing", to);
        disk.rename(from, to);
    }

    @Override
    public void delete(String name) {
        requireClosed("deleting", name);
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
    public @Nullable OffHeapConfig offHeapConfig() {
        return annex;
    }

    private class Handle {
        private final String name;
        private boolean closed;

        Handle(String name) {
            this.name = name;
            open.add(name);
        }

        final void release() {
            if (!closed) {
                closed = true;
                open.remove(name);
            }
        }
    }

    private final class Reader extends Handle implements ByteSource {
        private final ByteSource source;

        Reader(String name, ByteSource source) {
            super(name);
            this.source = source;
        }

        @Override
        public int read(byte[] into, int offset, int length) {
            return source.read(into, offset, length);
        }

        @Override
        public long lengthBytes() {
            return source.lengthBytes();
        }

        @Override
        public void close() {
            release();
            source.close();
        }
    }

    private final class Writer extends Handle implements Appender {
        private final Appender file;

        Writer(String name, Appender file) {
            super(name);
            this.file = file;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            file.write(bytes, offset, length);
        }

        @Override
        public void sync() {
            file.sync();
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
            release();
            file.close();
        }
    }
}
