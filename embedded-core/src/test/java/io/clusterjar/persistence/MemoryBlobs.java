package io.clusterjar.persistence;

import java.util.Arrays;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** An in-memory {@link BlobStore} that can simulate a size limit and data loss. */
public final class MemoryBlobs implements BlobStore {
    private final TreeMap<Long, byte[]> pieces = new TreeMap<>();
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
        return pieces.size();
    }

    /** Drops the oldest chunk. */
    public void damage() {
        pieces.pollFirstEntry();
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
        pieces.put(++last, Arrays.copyOfRange(from, offset, offset + length));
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
        byte[] found = pieces.get(number);
        return found == null ? null : found.clone();
    }

    @Override
    public long last() {
        return last;
    }

    @Override
    public void remove(long number) {
        requireOpen();
        byte[] gone = pieces.remove(number);
        bytes -= gone == null ? 0 : gone.length;
    }

    @Override
    public void clear() {
        requireOpen();
        pieces.clear();
        bytes = 0;
    }

    @Override
    public long retain(LongPredicate wanted) {
        pieces.keySet().removeIf(number -> !wanted.test(number));
        return pieces.size();
    }

    @Override
    public long diskBytes() {
        return bytes;
    }

    @Override
    public void close() {
        open = false;
    }

    /** Returns an opener that passes this store to each successive node. */
    public Opener opener() {
        return new Opener() {
            @Override
            public BlobStore open(boolean inOrder) {
                open = true;
                return MemoryBlobs.this;
            }

            @Override
            public BlobStore create() {
                open = true;
                clear();
                return MemoryBlobs.this;
            }

            @Override
            public void close() {
                open = false;
            }
        };
    }
}
