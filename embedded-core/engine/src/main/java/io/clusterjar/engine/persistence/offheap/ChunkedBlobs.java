package io.clusterjar.engine.persistence.offheap;

import io.clusterjar.engine.persistence.rdb.RdbSink;
import io.clusterjar.engine.port.disk.BlobStore;
import io.clusterjar.engine.port.disk.BlobStore.CorruptBlobStoreException;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.util.Bytes;
import java.util.function.LongConsumer;
import org.agrona.collections.LongArrayList;

/**
 * Splits data of any length into the blobs (chunks) of a {@link BlobStore} and reassembles it. Data that needs more
 * than one chunk is reached through an index blob:
 *
 * <pre>
 *   index:   | total data length, 8 bytes | level, 1 byte | chunk IDs, 8 bytes each |
 * </pre>
 *
 * <p>At level 0 the chunks contain the data. If the IDs do not fit one index, they are stored in chunks themselves, and
 * the level increases by one.
 */
final class ChunkedBlobs implements RdbSink {
    private static final int INDEX_FLAG = 1;
    private static final int INDEX_HEADER_BYTES = Long.BYTES + 1;
    private static final int MAX_INDEX_IDS = (BlobStore.MAX_BYTES - INDEX_HEADER_BYTES) / Long.BYTES;

    private final BlobStore blobs;
    private final byte[] chunk = new byte[BlobStore.MAX_BYTES];
    private final LongArrayList chunkIds = new LongArrayList();
    private int length;
    private long lengthBytes;
    private boolean storeFull;

    ChunkedBlobs(BlobStore blobs) {
        this.blobs = blobs;
    }

    /** Returns true if the handle refers to a single chunk rather than an index. */
    static boolean isSingleChunk(long handle) {
        return (handle & INDEX_FLAG) == 0;
    }

    void begin() {
        chunkIds.clear();
        length = 0;
        lengthBytes = 0;
        storeFull = false;
    }

    void write(int value) {
        if (length == chunk.length) {
            flush();
        }
        chunk[length++] = (byte) value;
        lengthBytes++;
    }

    @Override
    public void write(byte[] bytes, int offset, int count) {
        for (int at = 0; at < count && !storeFull; ) {
            if (length == chunk.length) {
                flush();
            }
            int fits = Math.min(count - at, chunk.length - length);
            System.arraycopy(bytes, offset + at, chunk, length, fits);
            length += fits;
            at += fits;
        }
        lengthBytes += count;
    }

    private void flush() {
        long id = storeFull ? BlobStore.NONE : blobs.put(chunk, 0, length);
        length = 0;
        if (id == BlobStore.NONE) {
            storeFull = true;
        } else {
            chunkIds.addLong(id);
        }
    }

    /**
     * Finishes writing and returns the handle. If the store is full, removes the chunks and returns
     * {@link BlobStore#NONE}.
     */
    long end() {
        flush();
        boolean single = chunkIds.size() == 1;
        long first = BlobStore.NONE;
        if (!storeFull) {
            first = single ? chunkIds.getLong(0) : writeIndex(chunkIds, 0);
        }
        if (first == BlobStore.NONE) {
            chunkIds.forEachOrderedLong(blobs::remove);
            return BlobStore.NONE;
        }
        return single ? first << 1 : first << 1 | INDEX_FLAG;
    }

    private long writeIndex(LongArrayList ids, int level) {
        if (ids.size() <= MAX_INDEX_IDS) {
            byte[] index = new byte[INDEX_HEADER_BYTES + ids.size() * Long.BYTES];
            Bytes.putLongLe(index, 0, lengthBytes);
            index[Long.BYTES] = (byte) level;
            write(ids, 0, ids.size(), index, INDEX_HEADER_BYTES);
            return blobs.put(index, 0, index.length);
        }
        LongArrayList parts = new LongArrayList();
        for (int at = 0; at < ids.size(); at += MAX_INDEX_IDS) {
            int count = Math.min(MAX_INDEX_IDS, ids.size() - at);
            write(ids, at, count, chunk, 0);
            parts.addLong(blobs.put(chunk, 0, count * Long.BYTES));
        }
        long index = parts.containsLong(BlobStore.NONE) ? BlobStore.NONE : writeIndex(parts, level + 1);
        if (index == BlobStore.NONE) {
            parts.forEachOrderedLong(blobs::remove);
        }
        return index;
    }

    private static void write(LongArrayList ids, int from, int count, byte[] into, int at) {
        for (int i = 0; i < count; i++) {
            Bytes.putLongLe(into, at + i * Long.BYTES, ids.getLong(from + i));
        }
    }

    /** Returns the blob that a handle refers to: the only chunk or the index. */
    byte[] first(long handle) {
        return get(handle >>> 1);
    }

    private byte[] get(long id) {
        byte[] found = blobs.get(id);
        if (found == null || found.length == 0) {
            throw new CorruptBlobStoreException("off-heap value chunk " + id + " is missing", null);
        }
        return found;
    }

    /** Returns a reader of the data behind an index. */
    ByteSource open(byte[] index) {
        LongArrayList ids = dataChunkIds(index, _ -> {});
        return new ByteSource() {
            private int next;
            private byte[] current = Bytes.EMPTY;
            private int at;

            @Override
            public int read(byte[] into, int offset, int maxLength) {
                if (at == current.length) {
                    if (next == ids.size() || maxLength == 0) {
                        return maxLength == 0 ? 0 : -1;
                    }
                    current = get(ids.getLong(next++));
                    at = 0;
                }
                int count = Math.min(maxLength, current.length - at);
                System.arraycopy(current, at, into, offset, count);
                at += count;
                return count;
            }

            @Override
            public long lengthBytes() {
                return Bytes.longLe(index, 0);
            }

            @Override
            public void close() {
                // no resources to release
            }
        };
    }

    /** Returns all data of a handle. */
    byte[] readAll(long handle) {
        byte[] first = first(handle);
        if (isSingleChunk(handle)) {
            return first;
        }
        try (ByteSource source = open(first)) {
            byte[] all = new byte[Math.toIntExact(source.lengthBytes())];
            for (int at = 0; at < all.length; ) {
                at += source.read(all, at, all.length - at);
            }
            return all;
        }
    }

    /** Returns the IDs of the data chunks, and passes those of intermediate chunks to {@code onIntermediate}. */
    private LongArrayList dataChunkIds(byte[] index, LongConsumer onIntermediate) {
        LongArrayList ids = new LongArrayList();
        read(index, INDEX_HEADER_BYTES, ids);
        for (int level = index[Long.BYTES]; level > 0; level--) {
            LongArrayList deeper = new LongArrayList();
            ids.forEachOrderedLong(part -> {
                read(get(part), 0, deeper);
                onIntermediate.accept(part);
            });
            ids = deeper;
        }
        return ids;
    }

    private static void read(byte[] from, int offset, LongArrayList into) {
        for (int at = offset; at < from.length; at += Long.BYTES) {
            into.addLong(Bytes.longLe(from, at));
        }
    }

    /** Visits the IDs of all blobs of a handle. */
    void forEach(long handle, LongConsumer visitor) {
        long first = handle >>> 1;
        if (!isSingleChunk(handle)) {
            dataChunkIds(get(first), visitor).forEachOrderedLong(visitor);
        }
        visitor.accept(first);
    }

    /** Removes all blobs of a handle. */
    void remove(long handle) {
        if (isSingleChunk(handle)) {
            blobs.remove(handle >>> 1);
        } else {
            LongArrayList all = new LongArrayList();
            forEach(handle, all::addLong);
            all.forEachOrderedLong(blobs::remove);
        }
    }
}
