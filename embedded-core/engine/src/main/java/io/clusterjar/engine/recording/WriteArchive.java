package io.clusterjar.engine.recording;

import java.util.ArrayDeque;

/**
 * The writes that the ring of a {@link RequestRecording} has evicted, up to 64 MB. They are kept only while a reader
 * refers to this archive. Guarded by the {@link ChunkPool}.
 */
public final class WriteArchive {
    static final int MAX_CHUNKS = 16_384;

    final ArrayDeque<ChunkPool.Chunk> chunks = new ArrayDeque<>();
    private volatile boolean overflowed;

    WriteArchive() {}

    /** Takes an evicted chunk, and returns one to reuse. */
    ChunkPool.Chunk exchange(ChunkPool.Chunk evicted) {
        chunks.add(evicted);
        if (chunks.size() <= MAX_CHUNKS) {
            return new ChunkPool.Chunk();
        }
        overflowed = true;
        return chunks.remove();
    }

    /** Returns true if the oldest writes are missing. */
    public boolean hasOverflowed() {
        return overflowed;
    }
}
