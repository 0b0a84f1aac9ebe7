package io.clusterjar.runtime.tcp;

import io.clusterjar.engine.util.Fifo;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Outgoing bytes that the kernel has not yet accepted. Small amounts share one reusable buffer. Larger amounts form a
 * chain of chunks, so that growing the queue never copies it.
 */
final class SendQueue {
    private static final int INITIAL_BUFFER_BYTES = 1024;
    private static final int CHUNK_BYTES = 64 * 1024;

    private static final class Chunk {
        private final byte[] bytes;
        private int end;

        Chunk(byte[] bytes, int end) {
            this.bytes = bytes;
            this.end = end;
        }
    }

    private byte[] buffer = new byte[INITIAL_BUFFER_BYTES];
    private int head;
    private int tail;
    /** The chunks after {@code buffer}, or null if there are none. */
    private @Nullable Fifo<Chunk> chunks;

    private long chunkBytes;

    long sizeBytes() {
        return tail - head + chunkBytes;
    }

    boolean isEmpty() {
        return head == tail; // chunks exist only behind a non-empty buffer
    }

    void add(byte[] bytes, int offset, int length) {
        if (chunks != null || (buffer.length - tail < length && !tryEnsureCapacity(length))) {
            addChunks(bytes, offset, length);
            return;
        }
        System.arraycopy(bytes, offset, buffer, tail, length);
        tail += length;
    }

    private boolean tryEnsureCapacity(int length) {
        int pending = tail - head;
        if (length > CHUNK_BYTES - pending) {
            return false;
        }
        byte[] to = buffer;
        if (pending + length > buffer.length / 2) {
            to = new byte[Math.min(CHUNK_BYTES, Math.max(pending + length, buffer.length * 2))];
        }
        System.arraycopy(buffer, head, to, 0, pending);
        buffer = to;
        head = 0;
        tail = pending;
        return true;
    }

    /** Appends all bytes or none, so that an allocation failure cannot leave a gap in the stream. */
    private void addChunks(byte[] bytes, int offset, int length) {
        Chunk last = chunks == null ? null : chunks.get(chunks.size() - 1);
        int fits = last == null ? 0 : Math.min(length, last.bytes.length - last.end);
        if (fits < length) {
            int rest = length - fits;
            Chunk next = new Chunk(new byte[Math.max(CHUNK_BYTES, rest)], rest);
            System.arraycopy(bytes, offset + fits, next.bytes, 0, rest);
            appendChunk(next);
        }
        if (last != null) {
            System.arraycopy(bytes, offset, last.bytes, last.end, fits);
            last.end += fits;
        }
        chunkBytes += length;
        if (head == tail) {
            nextChunk();
        }
    }

    /** Appends the first {@code length} bytes without copying. The queue takes ownership of the array. */
    void addOwned(byte[] bytes, int length) {
        if (length == 0) {
            return;
        }
        appendChunk(new Chunk(bytes, length));
        chunkBytes += length;
        if (head == tail) {
            nextChunk();
        }
    }

    private void appendChunk(Chunk chunk) {
        Fifo<Chunk> queue = chunks == null ? new Fifo<>() : chunks;
        queue.add(chunk);
        chunks = queue;
    }

    /** Shrinks an empty buffer to its initial size. */
    void shrink() {
        if (isEmpty() && buffer.length > INITIAL_BUFFER_BYTES) {
            buffer = new byte[INITIAL_BUFFER_BYTES];
        }
    }

    /** Copies the next bytes into {@code to} without removing them. */
    void copyTo(ByteBuffer to) {
        to.put(buffer, head, Math.min(tail - head, to.remaining()));
    }

    /** Removes {@code count} of the bytes last copied by {@link #copyTo}. */
    void remove(int count) {
        head += count;
        if (head == tail) {
            nextChunk();
        }
    }

    private void nextChunk() {
        head = 0;
        tail = 0;
        if (chunks != null) {
            Chunk chunk = chunks.remove();
            buffer = chunk.bytes;
            tail = chunk.end;
            chunkBytes -= chunk.end;
            chunks = chunks.isEmpty() ? null : chunks;
        } else if (buffer.length > CHUNK_BYTES) {
            buffer = new byte[INITIAL_BUFFER_BYTES];
        }
    }
}
