package io.clusterjar.persistence;

import io.clusterjar.base.Bytes;
import io.clusterjar.base.Memory;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * Bytes in memory, any number of them, in a chain of pieces: they are not copied to make room for more, and what all
 * readers have passed is let go once nobody holds the whole any more.
 */
final class Chunks {
    private static final int MIN_PIECE_BYTES = 512;
    /** Less than half a region of the smallest heaps, so that a piece lies among other objects. */
    private static final int MAX_PIECE_BYTES = 256 * 1024;

    private static final class Chunk {
        private final byte[] bytes;
        private int length;
        private @Nullable Chunk next;

        Chunk(byte[] bytes) {
            this.bytes = bytes;
        }
    }

    private final Memory memory;
    private final Chunk first = new Chunk(Bytes.EMPTY);
    private Chunk last = first;
    private long lengthBytes;

    /** None yet; they take what {@code memory} lets them keep. */
    Chunks(Memory memory) {
        this.memory = memory;
    }

    /** A few bytes, in one piece that is as long as they are. */
    static Chunks of(byte[] bytes, Memory memory) {
        Chunks chunks = new Chunks(memory);
        chunks.last = new Chunk(bytes.clone());
        chunks.last.length = bytes.length;
        chunks.first.next = chunks.last;
        chunks.lengthBytes = bytes.length;
        return chunks;
    }

    long lengthBytes() {
        return lengthBytes;
    }

    /**
     * Adds bytes at the end.
     *
     * @throws UncheckedIOException when there is no memory for them
     */
    void write(byte[] bytes, int offset, int length) {
        int from = offset;
        int rest = length;
        while (rest > 0) {
            if (last.length == last.bytes.length) {
                long wanted = Math.max(rest, Math.max(MIN_PIECE_BYTES, lengthBytes / 2));
                int pieceBytes = (int) Math.min(MAX_PIECE_BYTES, wanted);
                if (!memory.keeps(pieceBytes)) {
                    throw full();
                }
                Chunk added = new Chunk(new byte[pieceBytes]);
                last.next = added;
                last = added;
            }
            int count = Math.min(rest, last.bytes.length - last.length);
            System.arraycopy(bytes, from, last.bytes, last.length, count);
            last.length += count;
            lengthBytes += count;
            from += count;
            rest -= count;
        }
    }

    /** What is thrown where there is no memory, as by a full disk. */
    static UncheckedIOException full() {
        return Disk.failure("No space left in memory: the JVM heap is full");
    }

    /** Forgets all but the first {@code newLengthBytes}. */
    void truncate(long newLengthBytes) {
        if (newLengthBytes >= lengthBytes) {
            return;
        }
        Chunk chunk = first;
        long before = 0;
        while (before + chunk.length < newLengthBytes && chunk.next != null) {
            before += chunk.length;
            chunk = chunk.next;
        }
        chunk.length = (int) (newLengthBytes - before);
        chunk.next = null;
        last = chunk;
        lengthBytes = newLengthBytes;
    }

    /** Reads what is there now. */
    Source open() {
        return new Reader(first, lengthBytes);
    }

    private static final class Reader implements Source {
        private final long lengthBytes;
        private @Nullable Chunk chunk;
        private int at;
        private long left;

        Reader(Chunk first, long lengthBytes) {
            this.chunk = first;
            this.lengthBytes = lengthBytes;
            this.left = lengthBytes;
        }

        @Override
        public int read(byte[] into, int offset, int length) {
            while (chunk != null && at >= chunk.length) {
                chunk = left == 0 ? null : chunk.next;
                at = 0;
            }
            if (chunk == null || left == 0) {
                return length == 0 ? 0 : -1;
            }
            int count = (int) Math.min(left, Math.min(length, chunk.length - at));
            System.arraycopy(chunk.bytes, at, into, offset, count);
            at += count;
            left -= count;
            return count;
        }

        @Override
        public long lengthBytes() {
            return lengthBytes;
        }

        @Override
        public void close() {
            chunk = null;
        }
    }
}
