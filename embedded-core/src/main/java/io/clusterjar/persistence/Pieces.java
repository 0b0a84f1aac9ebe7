package io.clusterjar.persistence;

import io.clusterjar.base.Bytes;
import io.clusterjar.persistence.BlobStore.CorruptBlobs;
import java.util.function.LongConsumer;
import org.agrona.collections.LongArrayList;

/**
 * Puts what is longer than one piece of a {@link BlobStore} into several, and reads it again.
 *
 * <pre>
 *   an index:   | length of all that it names, 8 bytes | level, 1 byte | numbers of pieces, 8 bytes each |
 * </pre>
 *
 * <p>At level 0 the pieces are the bytes themselves. Numbers that do not fit one index are bytes in pieces as well, which
 * the index names: that is level 1.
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

    /** Whether the first piece holds everything, rather than an index. */
    static boolean isWhole(long ticket) {
        return (ticket & INDEX) == 0;
    }

    // ---- writing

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

    /** The ticket for all that was written; {@link BlobStore#NONE}, and nothing is kept, when there was no room. */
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

    // ---- reading

    /** The first piece of what has that ticket. */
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

    /** The bytes that an index leads to. */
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
                // nothing is held open
            }
        };
    }

    /** All bytes of what has that ticket. */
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

    /** The pieces that hold bytes of their own; {@code between} hears of those that only lead there. */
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

    /** Tells the numbers of all pieces that a ticket leads to. */
    void forEach(long ticket, LongConsumer visitor) {
        long first = ticket >>> 1;
        if (!isWhole(ticket)) {
            named(get(first), visitor).forEachOrderedLong(visitor);
        }
        visitor.accept(first);
    }

    /** Forgets what has that ticket. */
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
