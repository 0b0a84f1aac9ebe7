package io.clusterjar.engine.store;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a long mutable string, stored in chunks so that growth never copies the data. A chunk that was never
 * written is not allocated and reads as zeros, which keeps sparse bitmaps small.
 */
final class SparseBytes {
    private static final int BITS = 16;
    static final int BYTES = 1 << BITS;

    private static final int MASK = BYTES - 1;
    private static final byte[] ZEROS = new byte[BYTES]; // never modified

    private byte[] @Nullable [] chunks = {};
    private int allocatedChunks;

    long capacityBytes() {
        return (long) allocatedChunks * BYTES + (long) chunks.length * Integer.BYTES;
    }

    byte get(int at) {
        byte[] chunk = chunks[at >>> BITS];
        return chunk == null ? 0 : chunk[at & MASK];
    }

    void put(int at, byte value) {
        if (value != 0 || chunks[at >>> BITS] != null) {
            chunk(at >>> BITS)[at & MASK] = value;
        }
    }

    /** Extends the capacity to at least {@code length} bytes. */
    void grow(int length) {
        int count = (int) ((length + (long) MASK) >>> BITS);
        if (count > chunks.length) {
            chunks = Arrays.copyOf(chunks, count + count / 8);
        }
    }

    /** Overwrites a range within the capacity. */
    void write(int at, byte[] source, int offset, int count) {
        int done = 0;
        while (done < count) {
            int to = at + done;
            int part = Math.min(count - done, BYTES - (to & MASK));
            int from = offset + done;
            boolean needsChunk =
                    chunks[to >>> BITS] != null || !Arrays.equals(source, from, from + part, ZEROS, 0, part);
            if (needsChunk) {
                System.arraycopy(source, from, chunk(to >>> BITS), to & MASK, part);
            }
            done += part;
        }
    }

    private byte[] chunk(int index) {
        byte[] chunk = chunks[index];
        if (chunk == null) {
            chunk = new byte[BYTES];
            chunks[index] = chunk;
            allocatedChunks++;
        }
        return chunk;
    }

    /** Visits the bytes from {@code from} (inclusive) to {@code end} (exclusive) until the visitor returns false. */
    boolean forEach(int from, int end, StringValue.Visitor visitor) {
        int at = from;
        while (at < end) {
            byte[] chunk = chunks[at >>> BITS];
            int part = Math.min(end - at, BYTES - (at & MASK));
            if (!visitor.visit(chunk == null ? ZEROS : chunk, at & MASK, part)) {
                return false;
            }
            at += part;
        }
        return true;
    }

    SparseBytes copy() {
        SparseBytes copy = new SparseBytes();
        copy.chunks = chunks.clone();
        for (int i = 0; i < chunks.length; i++) {
            byte[] chunk = chunks[i];
            copy.chunks[i] = chunk == null ? null : chunk.clone();
        }
        copy.allocatedChunks = allocatedChunks;
        return copy;
    }
}
