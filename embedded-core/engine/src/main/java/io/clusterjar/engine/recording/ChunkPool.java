package io.clusterjar.engine.recording;

import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A ring of byte chunks that the nodes of a deployment share. A node fills one chunk without locking, then exchanges it
 * for the oldest full one. Chunks are allocated on demand. Thread-safe.
 */
final class ChunkPool {
    static final int CHUNK_BYTES = 4096;

    /** The number of a node's latest chunks that the writes of other nodes do not evict. */
    private static final int KEPT_CHUNKS = 8;

    /** The limit of such chunks that are older than the evicted one. */
    private static final int MAX_KEPT_CHUNKS = 64;

    /** The records of one node. Only the owner writes to it. */
    static final class Chunk {
        final byte[] bytes = new byte[CHUNK_BYTES];
        String node = "";
        /** The position among the full chunks of the node. */
        long number;

        int usedBytes;
        int requests;
        /** The time of the last migration step in this chunk. */
        long lastMoveNs = Long.MIN_VALUE;
        /** The time at which the {@link WriteArchive} received this chunk. */
        long archivedNs;
    }

    private final int maxChunks;
    private final @Nullable EvictedWrites summary;
    /** By node, the number of chunks that it has filled. Never iterated. */
    private final Map<String, Long> filledCounts = new HashMap<>();

    private final ArrayDeque<Chunk> full = new ArrayDeque<>();
    private final List<Chunk> open = new ArrayList<>();
    /** Absorbs the records of nodes that find every chunk open on another node. Never read. */
    private @Nullable Chunk overflow;

    private WeakReference<WriteArchive> archive = new WeakReference<>(null);
    private long evictedRequests;
    private long evictedMoveNs = Long.MIN_VALUE;

    /** Creates a pool that adds the chunks which it evicts to a summary, if there is one. */
    ChunkPool(int maxChunks, @Nullable EvictedWrites summary) {
        this.maxChunks = maxChunks;
        this.summary = summary;
    }

    /** Takes back a node's chunk, if it has one, and returns an empty one. */
    synchronized Chunk exchange(@Nullable Chunk filled, String node) {
        if (filled != null && open.remove(filled)) {
            filled.number = filledCounts.merge(node, 1L, Long::sum);
            full.add(filled);
        }
        boolean evicts = full.size() + open.size() >= maxChunks;
        Chunk next = evicts ? evict() : new Chunk();
        if (next == null) {
            evictedRequests++;
            evictedMoveNs = Long.MAX_VALUE;
            if (summary != null) {
                summary.setInconclusive();
            }
            overflow = overflow == null ? new Chunk() : overflow;
            return overflow;
        }
        evictedRequests += next.requests;
        evictedMoveNs = Math.max(evictedMoveNs, next.lastMoveNs);
        WriteArchive kept = evicts ? archive.get() : null;
        next = kept == null ? next : kept.exchange(next);
        next.node = node;
        next.usedBytes = 0;
        next.requests = 0;
        next.lastMoveNs = Long.MIN_VALUE;
        open.add(next);
        return next;
    }

    /**
     * Removes the oldest chunk, or returns null. The last writes of a failed master stay, because only their records show
     * whether they were acknowledged.
     */
    private @Nullable Chunk evict() {
        if (summary == null || full.isEmpty()) {
            return full.poll();
        }
        Chunk evicted = full.stream()
                .limit(MAX_KEPT_CHUNKS)
                .filter(chunk -> filledCounts.getOrDefault(chunk.node, 0L) - chunk.number >= KEPT_CHUNKS)
                .findFirst()
                .orElse(full.getFirst());
        full.remove(evicted);
        summary.add(evicted);
        return evicted;
    }

    /** Returns the archive that receives the evicted chunks from now on. */
    synchronized WriteArchive archive(LongSupplier nowNs) {
        WriteArchive kept = archive.get();
        if (kept == null) {
            kept = new WriteArchive(nowNs);
            archive = new WeakReference<>(kept);
        }
        return kept;
    }

    /** Returns all chunks, those of each node in order. They may be read only at a safepoint. */
    synchronized List<Chunk> chunks() {
        List<Chunk> all = new ArrayList<>(full);
        all.addAll(open);
        return all;
    }

    synchronized long evictedRequests() {
        return evictedRequests;
    }

    /** Returns the time of the latest evicted migration step, or {@link Long#MIN_VALUE}. */
    synchronized long evictedMoveNs() {
        return evictedMoveNs;
    }

    /** Releases all chunks. The nodes must drop theirs at the same safepoint. */
    synchronized void clear() {
        full.clear();
        open.clear();
        filledCounts.clear();
        WriteArchive kept = archive.get();
        if (kept != null) {
            kept.chunks.clear();
        }
        evictedRequests = 0;
        evictedMoveNs = Long.MIN_VALUE;
    }
}
