package io.clusterjar.engine.recording;

import java.util.ArrayDeque;
import java.util.function.LongSupplier;

/**
 * The writes that the ring of a {@link RequestRecording} has evicted, up to 64 MB. They are kept only while a reader
 * refers to this archive. Guarded by the {@link ChunkPool}.
 */
public final class WriteArchive {
    static final int MAX_CHUNKS = 16_384;

    final ArrayDeque<ChunkPool.Chunk> chunks = new ArrayDeque<>();
    private final LongSupplier nowNs;
    private volatile int maxChunks = MAX_CHUNKS;
    private volatile long horizonNs = Long.MIN_VALUE;

    WriteArchive(LongSupplier nowNs) {
        this.nowNs = nowNs;
    }

    /** Lowers the limit, so that a test reaches it quickly. */
    public void limitTo(int chunkCount) {
        maxChunks = chunkCount;
    }

    /** Takes an evicted chunk, and returns one to reuse. */
    ChunkPool.Chunk exchange(ChunkPool.Chunk evicted) {
        evicted.archivedNs = nowNs.getAsLong();
        chunks.add(evicted);
        if (chunks.size() <= maxChunks) {
            return new ChunkPool.Chunk();
        }
        ChunkPool.Chunk dropped = chunks.remove();
        horizonNs = dropped.archivedNs;
        return dropped;
    }

    /** Returns the time up to which records may be missing, or {@link Long#MIN_VALUE}. */
    public long horizonNs() {
        return horizonNs;
    }
}
