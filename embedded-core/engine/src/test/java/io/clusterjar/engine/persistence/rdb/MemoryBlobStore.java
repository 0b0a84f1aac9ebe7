package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.port.disk.BlobStore;
import java.util.Arrays;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** An in-memory {@link BlobStore} that can simulate a size limit and data loss. */
public final class MemoryBlobStore implements BlobStore {
    private final TreeMap<Long, byte[]> chunks = new TreeMap<>();
    private long last;
    private long bytes;
    private long limitBytes = Long.MAX_VALUE;
    private boolean open = true;

    /** Sets the size beyond which writes are rejected. */
    public void limit(long newLimitBytes) {
        limitBytes = newLimitBytes;
    }

    @Override
    public long count() {
        return chunks.size();
    }

    /** Drops the oldest chunk. */
    public void dropChunk() {
        chunks.pollFirstEntry();
    }

    @Override
    public long put(byte[] from, int offset, int length) {
        requireOpen();
        if (length > MAX_BYTES) {
            throw new IllegalArgumentException("length=" + length);
        }
        if (bytes + length > limitBytes) {
            return NONE;
        }
        chunks.put(++last, Arrays.copyOfRange(from, offset, offset + length));
        bytes += length;
        return last;
    }

    private void requireOpen() {
        if (!open) {
            throw new IllegalStateException("it is closed");
        }
    }

    @Override
    public byte @Nullable [] get(long number) {
        requireOpen();
        byte[] found = chunks.get(number);
        return found == null ? null : found.clone();
    }

    @Override
    public long lastId() {
        return last;
    }

    @Override
    public void remove(long number) {
        requireOpen();
        byte[] removed = chunks.remove(number);
        bytes -= removed == null ? 0 : removed.length;
    }

    @Override
    public void clear() {
        requireOpen();
        chunks.clear();
        bytes = 0;
    }

    @Override
    public long retain(LongPredicate wanted) {
        chunks.keySet().removeIf(number -> !wanted.test(number));
        return chunks.size();
    }

    @Override
    public void close() {
        open = false;
    }

    /** Returns an opener that passes this store to each successive node. */
    public Opener opener() {
        return new Opener() {
            @Override
            public BlobStore open(boolean cleanShutdown) {
                open = true;
                return MemoryBlobStore.this;
            }

            @Override
            public BlobStore create() {
                open = true;
                clear();
                return MemoryBlobStore.this;
            }

            @Override
            public void close() {
                open = false;
            }
        };
    }
}
