package io.clusterjar.engine.persistence.offheap;

import io.clusterjar.engine.persistence.aof.AofPosition;
import io.clusterjar.engine.persistence.aof.AppendOnlyFile;
import org.jspecify.annotations.Nullable;

/** Decides when the next checkpoint is due, from the growth of the AOF and the cost of the last one. */
final class CheckpointSchedule {
    /** A new checkpoint also requires the AOF to have grown by its covered size divided by this. */
    private static final int TAIL_DIVISOR = 4;
    /** After a checkpoint, the next one waits for this multiple of its duration. */
    private static final int IDLE_FACTOR = 30;
    /** Delay after a failed checkpoint. */
    private static final long RETRY_MS = 60_000;

    private final AppendOnlyFile aof;
    private final long tailBytes;
    /** Earliest monotonic time for the next checkpoint. */
    private long nextAllowedMs;
    /** The AOF position of the last checkpoint, or null if there is no checkpoint or no AOF. */
    private @Nullable AofPosition covered;

    private long coveredBytes;

    CheckpointSchedule(AppendOnlyFile aof, long tailBytes) {
        this.aof = aof;
        this.tailBytes = tailBytes;
    }

    /** Sets the part of the AOF that the current checkpoint contains. */
    void setCovered(@Nullable AofPosition position, long lengthBytes) {
        covered = position;
        coveredBytes = lengthBytes;
    }

    void onWritten(long startMs, long endMs) {
        nextAllowedMs = endMs + (endMs - startMs) * IDLE_FACTOR;
    }

    void onFailed(long nowMs) {
        nextAllowedMs = nowMs + RETRY_MS;
    }

    /** Returns the time until a checkpoint is due, or {@link Long#MAX_VALUE} if the AOF must grow first. */
    long dueInMs(long nowMs) {
        // the AOF may have been rewritten
        long knownBytes = covered != null && aof.hasIncrement(covered.file()) ? coveredBytes : 0;
        long grownBytes = Math.abs(aof.lengthBytes() - knownBytes); // negative if the AOF was disabled
        boolean grown = grownBytes > Math.max(tailBytes, knownBytes / TAIL_DIVISOR);
        return grown ? Math.max(0, nextAllowedMs - nowMs) : Long.MAX_VALUE;
    }
}
