package io.clusterjar.runtime;

import java.util.ArrayList;
import java.util.List;

/**
 * The reusable buffers of one loop, in powers of two from 4 KB to 64 KB. The largest fits a gossip packet of a large
 * cluster.
 */
final class BufferPool {
    private static final int SMALLEST_BYTES = 4 * 1024;
    private static final int SIZES = 5;
    private static final int KEPT_BYTES = 1024 * 1024;

    private final List<ArrayList<byte[]>> bySize = new ArrayList<>();

    BufferPool() {
        for (int i = 0; i < SIZES; i++) {
            bySize.add(new ArrayList<>());
        }
    }

    /** Returns a buffer of at least {@code minimumBytes}, with undefined content. */
    byte[] take(int minimumBytes) {
        int size = sizeFor(minimumBytes);
        if (size >= SIZES) {
            return new byte[minimumBytes];
        }
        ArrayList<byte[]> kept = bySize.get(size);
        return kept.isEmpty() ? new byte[SMALLEST_BYTES << size] : kept.remove(kept.size() - 1);
    }

    /** Returns a buffer to the pool. Ignores buffers of other sizes. */
    void give(byte[] buffer) {
        int size = sizeFor(buffer.length);
        if (size < SIZES && buffer.length == SMALLEST_BYTES << size) {
            ArrayList<byte[]> kept = bySize.get(size);
            if ((long) (kept.size() + 1) * buffer.length <= KEPT_BYTES) {
                keep(buffer, kept);
            }
        }
    }

    private static void keep(byte[] buffer, ArrayList<byte[]> kept) {
        try {
            kept.add(buffer);
        } catch (OutOfMemoryError e) {
            return; // releasing must not fail; leave the buffer to the garbage collector
        }
    }

    /** Returns the smallest size class that holds {@code bytes}. */
    private static int sizeFor(int bytes) {
        return bytes <= SMALLEST_BYTES ? 0 : 32 - Integer.numberOfLeadingZeros((bytes - 1) / SMALLEST_BYTES);
    }
}
