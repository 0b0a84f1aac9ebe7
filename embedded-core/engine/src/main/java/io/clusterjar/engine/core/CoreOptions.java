package io.clusterjar.engine.core;

/**
 * The points at which the core can differ from Redis.
 *
 * @param steadyTimeouts true if a step of the wall clock affects no timeout
 * @param answersHalfClosed true if a client whose input has ended still gets its replies, which can wait for an fsync
 * @param readsUseStream true if a read needs the replication stream, and thus waits for a pause like a write
 * @param namesHeap true if an error for lack of memory names the heap, unless {@code maxmemory} is set
 * @param propagatesResizes true if the node itself propagates {@code FUNCTION} and {@code FLUSHALL}
 */
public record CoreOptions(
        boolean steadyTimeouts,
        boolean answersHalfClosed,
        boolean readsUseStream,
        boolean namesHeap,
        boolean propagatesResizes,
        FailedWrites failedWrites) {
    public static final CoreOptions REDIS = new CoreOptions(false, false, false, false, false, FailedWrites.SKIP);

    /** The response of a replica to a command of its master that has failed. */
    public enum FailedWrites {
        SKIP,
        /** Ends the stream with a {@link FailedCommand}, unless the failure cannot affect the data. */
        STOP,
        RESYNC
    }

    /** Returns true if a master of this node belongs to another system. */
    public boolean hasCentralServer() {
        return failedWrites == FailedWrites.STOP;
    }
}
