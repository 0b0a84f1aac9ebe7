package io.clusterjar.engine.util;

import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.memory.Memory;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory byte sequence of any length, stored as a linked list of chunks. Growth copies nothing. Once the buffer
 * itself is unreachable, chunks that all readers have passed can be garbage-collected.
 */
public final class ChunkedBuffer {
    private static final int MIN_CHUNK_BYTES = 512;
    /** Less than half of the smallest G1 region, so that a chunk is never a humongous object. */
    private static final int MAX_CHUNK_BYTES = 256 * 1024;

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

    /** Creates an empty buffer that grows as far as {@code memory} allows. */
    public ChunkedBuffer(Memory memory) {
        this.memory = memory;
    }

    /** Creates a buffer with a copy of a short array in a single chunk. */
    public static ChunkedBuffer of(byte[] bytes, Memory memory) {
        ChunkedBuffer chunks = new ChunkedBuffer(memory);
        chunks.last = new Chunk(bytes.clone());
        chunks.last.length = bytes.length;
        chunks.first.next = chunks.last;
        chunks.lengthBytes = bytes.length;
        return chunks;
    }

    public long lengthBytes() {
        return lengthBytes;
    }

    /**
     * Appends bytes.
     *
     * @throws UncheckedIOException if there is not enough memory
     */
    public void write(byte[] bytes, int offset, int length) {
        int from = offset;
        int rest = length;
        while (rest > 0) {
            if (last.length == last.bytes.length) {
                long preferredBytes = Math.max(rest, Math.max(MIN_CHUNK_BYTES, lengthBytes / 2));
                int chunkBytes = (int) Math.min(MAX_CHUNK_BYTES, preferredBytes);
                if (!memory.canStore(chunkBytes)) {
                    throw outOfMemory();
                }
                Chunk added = new Chunk(new byte[chunkBytes]);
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

    /** Returns the exception that reports a full heap as a full disk. */
    public static UncheckedIOException outOfMemory() {
        return Disk.failure("No space left in memory: the JVM heap is full");
    }

    public void truncate(long newLengthBytes) {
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

    /** Returns a reader of the current content. */
    public ByteSource open() {
        return new Reader(first, lengthBytes);
    }

    private static final class Reader implements ByteSource {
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
