package io.clusterjar.persistence;

import io.clusterjar.base.Memory;
import org.jspecify.annotations.Nullable;

/**
 * An RDB between two nodes: few bytes are kept in memory, many on the disk. Written once, then read from the beginning
 * by any number of readers; what they all have passed is let go where it is in memory. One thread at a time.
 */
public final class Spool implements RdbSink, AutoCloseable {
    private static final int MAX_IN_MEMORY_BYTES = 1 << 20;
    private static final int PIECE_BYTES = 64 * 1024;

    private final Disk disk;
    private final String name;
    private @Nullable Chunks memory = new Chunks(Memory.PLENTY); // it is short as long as it is here
    private Disk.@Nullable Appender file;
    private long lengthBytes;
    private int readers;
    private boolean closed;

    /** An empty one, which uses the file {@code name} when it grows. */
    public Spool(Disk disk, String name) {
        this.disk = disk;
        this.name = name;
    }

    /**
     * Adds bytes at the end.
     *
     * @throws java.io.UncheckedIOException when neither memory nor disk has room for them
     */
    @Override
    public void write(byte[] bytes, int offset, int length) {
        Chunks kept = memory;
        if (kept != null && kept.lengthBytes() + length > MAX_IN_MEMORY_BYTES) {
            file = disk.create(name);
            copy(kept, file);
            kept = null;
            memory = null;
        }
        if (kept != null) {
            kept.write(bytes, offset, length);
        } else if (file != null) {
            file.write(bytes, offset, length);
        }
        lengthBytes += length;
    }

    private static void copy(Chunks from, Disk.Appender to) {
        byte[] piece = new byte[PIECE_BYTES];
        try (Source source = from.open()) {
            for (int count; (count = source.read(piece, 0, piece.length)) > 0; ) {
                to.write(piece, 0, count);
            }
        }
    }

    /** How many bytes were written. */
    public long lengthBytes() {
        return lengthBytes;
    }

    /** Reads all that was written, which is complete. */
    public Source open() {
        Chunks kept = memory;
        Source source = kept != null ? kept.open() : disk.open(name);
        if (source == null) {
            throw new IllegalStateException("name=" + name + ": the temporary file no longer exists");
        }
        readers++;
        return new Reader(source);
    }

    /** Nobody will open it any more; who reads it may go on. Closing twice is fine. */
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

    /** Not every operating system lets a file be deleted that is being read. */
    private void removeFile() {
        if (file != null && closed && (readers == 0 || disk.isInMemory())) {
            disk.delete(name);
        }
    }

    private final class Reader implements Source {
        private final Source source;
        private boolean open = true;

        Reader(Source source) {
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
