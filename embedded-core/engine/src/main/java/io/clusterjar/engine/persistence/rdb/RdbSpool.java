package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.TemporarySpace;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.util.ChunkedBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A buffer for an RDB in transit between nodes, which spills to disk above 1 MB. It is written once and then read from
 * the start by any number of readers. After {@link #close}, memory that all readers have passed is released. Not
 * thread-safe.
 */
public final class RdbSpool implements RdbSink, AutoCloseable {
    public static final int MAX_IN_MEMORY_BYTES = 1 << 20;
    private static final int COPY_BUFFER_BYTES = 64 * 1024;

    private final Disk disk;
    private final String name;
    private final TemporarySpace space;
    private @Nullable ChunkedBuffer memory = new ChunkedBuffer(Memory.UNLIMITED); // small, so it needs no limit
    private Disk.@Nullable Appender file;
    private long lengthBytes;
    private int readers;
    private boolean closed;

    /** Creates an empty buffer that spills to the file {@code name}. */
    public RdbSpool(Disk disk, String name) {
        this(disk, name, TemporarySpace.UNLIMITED);
    }

    public RdbSpool(Disk disk, String name, TemporarySpace space) {
        this.space = space;
        this.disk = disk;
        this.name = name;
    }

    /**
     * Appends bytes.
     *
     * @throws java.io.UncheckedIOException if memory or the disk is full
     */
    @Override
    public void write(byte[] bytes, int offset, int length) {
        ChunkedBuffer inMemory = memory;
        if (inMemory != null && inMemory.lengthBytes() + length > MAX_IN_MEMORY_BYTES) {
            space.take((int) inMemory.lengthBytes());
            file = disk.create(name);
            copy(inMemory, file);
            inMemory = null;
            memory = null;
        }
        if (inMemory != null) {
            inMemory.write(bytes, offset, length);
        } else if (file != null) {
            space.take(length);
            file.write(bytes, offset, length);
        }
        lengthBytes += length;
    }

    private static void copy(ChunkedBuffer from, Disk.Appender to) {
        byte[] buffer = new byte[COPY_BUFFER_BYTES];
        try (ByteSource source = from.open()) {
            for (int count; (count = source.read(buffer, 0, buffer.length)) > 0; ) {
                to.write(buffer, 0, count);
            }
        }
    }

    public long lengthBytes() {
        return lengthBytes;
    }

    /** Opens a reader. Writing must be complete. */
    public ByteSource open() {
        ChunkedBuffer inMemory = memory;
        ByteSource source = inMemory != null ? inMemory.open() : disk.open(name);
        if (source == null) {
            throw new IllegalStateException("name=" + name + ": the temporary file no longer exists");
        }
        readers++;
        return new Reader(source);
    }

    /** Releases the buffer once the open readers have finished. No more may be opened. Idempotent. */
    @Override
    public void close() {
        if (!closed) {
            closed = true;
            memory = null;
            if (file != null) {
                file.close();
            }
            removeFile();
        }
    }

    /** Deletes the file after the last reader has closed, because some operating systems cannot delete an open file. */
    private void removeFile() {
        if (file != null && closed && (readers == 0 || disk.isInMemory())) {
            disk.deleteTemporary(name);
        }
        if (closed && readers == 0) {
            space.release();
        }
    }

    private final class Reader implements ByteSource {
        private final ByteSource source;
        private boolean open = true;

        Reader(ByteSource source) {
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
            if (open) {
                open = false;
                source.close();
                readers--;
                removeFile();
            }
        }
    }
}
