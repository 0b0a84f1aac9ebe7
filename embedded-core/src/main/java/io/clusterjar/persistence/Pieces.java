package io.clusterjar.persistence;

import io.clusterjar.base.Bytes;
import io.clusterjar.persistence.BlobStore.CorruptBlobs;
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
final class Pieces implements RdbSink {
    private static final int INDEX = 1;
    private static final int INDEX_HEAD_BYTES = Long.BYTES + 1;
    private static final int MAX_NAMED = (BlobStore.MAX_BYTES - INDEX_HEAD_BYTES) / Long.BYTES;

    private final BlobStore blobs;
    private final byte[] piece = new byte[BlobStore.MAX_BYTES];
    private final LongArrayList numbers = new LongArrayList();
    private int length;
    private long lengthBytes;
    private boolean refused;

    Pieces(BlobStore blobs) {
        this.blobs = blobs;
    }

    /** Returns true if the handle refers to a single chunk rather than an index. */
    static boolean isWhole(long ticket) {
        return (ticket & INDEX) == 0;
    }


    void begin() {
        numbers.clear();
        length = 0;
        lengthBytes = 0;
        refused = false;
    }

    void write(int value) {
        if (length == piece.length) {
            flush();
        }
        piece[length++] = (byte) value;
        lengthBytes++;
    }

    @Override
    public void write(byte[] bytes, int offset, int count) {
        for (int at = 0; at < count && !refused; ) {
            if (length == piece.length) {
                flush();
            }
            int fits = Math.min(count - at, piece.length - length);
            System.arraycopy(bytes, offset + at, piece, length, fits);
            length += fits;
            at += fits;
        }
        lengthBytes += count;
    }

    private void flush() {
        long number = refused ? BlobStore.NONE : blobs.put(piece, 0, length);
        length = 0;
        if (number == BlobStore.NONE) {
            refused = true;
        } else {
            numbers.addLong(number);
        }
    }

    /**
     * Finishes writing and returns the handle. If the store is full, removes the chunks and returns
     * {@link BlobStore#NONE}.
     */
    long end() {
        flush();
        boolean whole = numbers.size() == 1;
        long first = BlobStore.NONE;
        if (!refused) {
            first = whole ? numbers.getLong(0) : index(numbers, 0);
        }
        if (first == BlobStore.NONE) {
            numbers.forEachOrderedLong(blobs::remove);
            return BlobStore.NONE;
        }
        return whole ? first << 1 : first << 1 | INDEX;
    }

    private long index(LongArrayList named, int level) {
        if (named.size() <= MAX_NAMED) {
            byte[] index = new byte[INDEX_HEAD_BYTES + named.size() * Long.BYTES];
            Bytes.putLongLe(index, 0, lengthBytes);
            index[Long.BYTES] = (byte) level;
            write(named, 0, named.size(), index, INDEX_HEAD_BYTES);
            return blobs.put(index, 0, index.length);
        }
        LongArrayList parts = new LongArrayList();
        for (int at = 0; at < named.size(); at += MAX_NAMED) {
            int count = Math.min(MAX_NAMED, named.size() - at);
            write(named, at, count, piece, 0);
            parts.addLong(blobs.put(piece, 0, count * Long.BYTES));
        }
        long index = parts.containsLong(BlobStore.NONE) ? BlobStore.NONE : index(parts, level + 1);
        if (index == BlobStore.NONE) {
            parts.forEachOrderedLong(blobs::remove);
        }
        return index;
    }

    private static void write(LongArrayList named, int from, int count, byte[] into, int at) {
        for (int i = 0; i < count; i++) {
            Bytes.putLongLe(into, at + i * Long.BYTES, named.getLong(from + i));
        }
    }


    /** Returns the blob that a handle refers to: the only chunk or the index. */
    byte[] first(long ticket) {
        return get(ticket >>> 1);
    }

    private byte[] get(long number) {
        byte[] found = blobs.get(number);
        if (found == null || found.length == 0) {
            throw new CorruptBlobs("off-heap value chunk " + number + " is missing", null);
        }
        return found;
    }

    /** Returns a reader of the data behind an index. */
    Source open(byte[] index) {
        LongArrayList named = named(index, part -> {});
        return new Source() {
            private int next;
            private byte[] current = Bytes.EMPTY;
            private int at;

            @Override
            public int read(byte[] into, int offset, int wanted) {
                if (at == current.length) {
                    if (next == named.size() || wanted == 0) {
                        return wanted == 0 ? 0 : -1;
                    }
                    current = get(named.getLong(next++));
                    at = 0;
                }
                int count = Math.min(wanted, current.length - at);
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
    byte[] all(long ticket) {
        byte[] first = first(ticket);
        if (isWhole(ticket)) {
            return first;
        }
        try (Source source = open(first)) {
            byte[] all = new byte[Math.toIntExact(source.lengthBytes())];
            for (int at = 0; at < all.length; ) {
                at += source.read(all, at, all.length - at);
            }
            return all;
        }
    }

    /** Returns the IDs of the data chunks, and passes those of intermediate chunks to {@code onIntermediate}. */
    private LongArrayList named(byte[] index, LongConsumer between) {
        LongArrayList named = new LongArrayList();
        read(index, INDEX_HEAD_BYTES, named);
        for (int level = index[Long.BYTES]; level > 0; level--) {
            LongArrayList deeper = new LongArrayList();
            named.forEachOrderedLong(part -> {
                read(get(part), 0, deeper);
                between.accept(part);
            });
            named = deeper;
        }
        return named;
    }

    private static void read(byte[] from, int offset, LongArrayList into) {
        for (int at = offset; at < from.length; at += Long.BYTES) {
            into.addLong(Bytes.longLe(from, at));
        }
    }

    /** Visits the IDs of all blobs of a handle. */
    void forEach(long ticket, LongConsumer visitor) {
        long first = ticket >>> 1;
        if (!isWhole(ticket)) {
            named(get(first), visitor).forEachOrderedLong(visitor);
        }
        visitor.accept(first);
    }

    /** Removes all blobs of a handle. */
    void remove(long ticket) {
        if (isWhole(ticket)) {
            blobs.remove(ticket >>> 1);
        } else {
            LongArrayList all = new LongArrayList();
            forEach(ticket, all::addLong);
            all.forEachOrderedLong(blobs::remove);
        }
    }
}
