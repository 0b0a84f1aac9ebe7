package io.clusterjar.runtime;

import java.util.ArrayList;
import java.util.List;

/**
 * The reusable buffers of one loop, in powers of two from 4 KB to 64 KB. The largest fits a gossip packet of a large
 * cluster.
 */
final class BufferPool {
    private static final int SMALLEST_BYTES = 4 * 1024;
    private static final int SIZE_CLASSES = 5;
    private static final int MAX_POOLED_BYTES = 1024 * 1024;

    private final List<ArrayList<byte[]>> bySize = new ArrayList<>();

    BufferPool() {
        for (int i = 0; i < SIZE_CLASSES; i++) {
            bySize.add(new ArrayList<>());
        }
    }

    /** Returns a buffer of at least {@code minimumBytes}, with undefined content. */
    byte[] acquire(int minimumBytes) {
        int size = sizeClass(minimumBytes);
        if (size >= SIZE_CLASSES) {
            return new byte[minimumBytes];
        }
        ArrayList<byte[]> pool = bySize.get(size);
        return pool.isEmpty() ? new byte[SMALLEST_BYTES << size] : pool.removeLast();
    }

    /** Returns a buffer to the pool. Ignores buffers of other sizes. */
    void release(byte[] buffer) {
        int size = sizeClass(buffer.length);
        if (size < SIZE_CLASSES && buffer.length == SMALLEST_BYTES << size) {
            ArrayList<byte[]> pool = bySize.get(size);
            if ((long) (pool.size() + 1) * buffer.length <= MAX_POOLED_BYTES) {
                tryAdd(buffer, pool);
            }
        }
    }

    private static void tryAdd(byte[] buffer, ArrayList<byte[]> pool) {
        try {
            pool.add(buffer);
        } catch (OutOfMemoryError _) {
            return; // releasing must not fail; leave the buffer to the garbage collector
        }
    }

    /** Returns the smallest size class that holds {@code bytes}. */
    private static int sizeClass(int bytes) {
        return bytes <= SMALLEST_BYTES ? 0 : 32 - Integer.numberOfLeadingZeros((bytes - 1) / SMALLEST_BYTES);
    }
}
