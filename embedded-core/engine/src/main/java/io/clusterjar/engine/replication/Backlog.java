package io.clusterjar.engine.replication;

import io.clusterjar.engine.port.net.Stream;

/**
 * The replication backlog: the most recent bytes of the stream, kept for partial resynchronisation.
 *
 * <p>A ring buffer that grows on demand to the configured size, or stays smaller if memory runs out. Offsets start at
 * 1, and {@link #endOffset()} is the offset of the next byte.
 */
class Backlog {
    /** The minimum size, as in Redis. */
    static final int MIN_SIZE_BYTES = 16 * 1024;

    private static final int INITIAL_CAPACITY_BYTES = 4 * 1024;

    private final int sizeBytes;
    /** The maximum capacity: {@link #sizeBytes}, unless an allocation has failed. */
    private int limitBytes;

    private byte[] ring;
    private int next;
    private int historyBytes;
    private long endOffset;
    private final SkippedPings skipped = new SkippedPings();

    /**
     * Creates an empty backlog of at least {@link #MIN_SIZE_BYTES}, whose first byte will have offset
     * {@code endOffset}.
     */
    Backlog(long sizeBytes, long endOffset) {
        this.sizeBytes = Math.clamp(sizeBytes, MIN_SIZE_BYTES, Integer.MAX_VALUE - 64);
        this.limitBytes = this.sizeBytes;
        this.ring = new byte[Math.min(INITIAL_CAPACITY_BYTES, this.sizeBytes)];
        this.endOffset = endOffset;
    }

    /** Returns a backlog of another size that holds the newest bytes of this one. */
    Backlog resized(long newSizeBytes) {
        long from = firstCoveredOffset();
        Backlog other = new Backlog(newSizeBytes, from);
        read(from, other::append);
        other.endOffset = endOffset;
        other.skipped.copyFrom(skipped);
        return other;
    }

    void append(byte[] bytes, int offset, int length) {
        grow(Math.min(length, limitBytes));
        int remaining = Math.min(length, limitBytes);
        int from = offset + length - remaining;
        endOffset += length;
        while (remaining > 0) {
            int count = Math.min(remaining, ring.length - next);
            System.arraycopy(bytes, from, ring, next, count);
            next = (next + count) % ring.length;
            from += count;
            remaining -= count;
        }
        historyBytes = (int) Math.min(ring.length, (long) historyBytes + Math.min(length, limitBytes));
    }

    /** Grows the ring. Until it reaches full size, its content starts at index 0. */
    private void grow(int extraBytes) {
        if (ring.length == limitBytes || ring.length - historyBytes >= extraBytes) {
            return;
        }
        long capacity = Math.max((long) ring.length * 2, (long) historyBytes + extraBytes);
        byte[] larger;
        try {
            larger = allocate((int) Math.min(limitBytes, capacity));
        } catch (OutOfMemoryError _) {
            limitBytes = ring.length; // not fatal: a lagging replica just needs a full resync
            return;
        }
        // not full yet, so nothing has wrapped
        System.arraycopy(ring, 0, larger, 0, historyBytes);
        ring = larger;
        next = historyBytes % ring.length;
    }

    /** Allocates a larger ring. Tests override this to simulate an allocation failure. */
    byte[] allocate(int lengthBytes) {
        return new byte[lengthBytes];
    }

    long firstOffset() {
        return endOffset - historyBytes;
    }

    long endOffset() {
        return endOffset;
    }

    /** Returns the number of bytes held. */
    int historyBytes() {
        return historyBytes;
    }

    /** Returns the configured size. */
    int sizeBytes() {
        return sizeBytes;
    }

    /** Returns true if a partial resync can start at {@code offset}. */
    boolean covers(long offset) {
        return offset >= firstCoveredOffset() && offset <= endOffset;
    }

    private long firstCoveredOffset() {
        return Math.max(firstOffset(), skipped.firstOffset(endOffset, limitBytes));
    }

    /** Counts pings that a clock advance has skipped as if they had been appended, except for the offset. */
    void addSkipped(long lengthBytes) {
        skipped.add(endOffset, lengthBytes, limitBytes);
    }

    /** Returns the number of bytes held, plus those that skipped pings would occupy. */
    long usedBytes() {
        long heldBytes = endOffset - firstCoveredOffset(); // first, because it drops the displaced pings
        return heldBytes + skipped.totalBytes();
    }

    void sendFrom(long offset, Stream to) {
        read(offset, to::write);
    }

    /** Passes all bytes from {@code offset} onwards to {@code sink}, in at most two chunks. */
    void read(long offset, Sink sink) {
        int remaining = (int) (endOffset - offset);
        int at = next - remaining;
        if (at < 0) {
            at += ring.length;
        }
        while (remaining > 0) {
            int count = Math.min(remaining, ring.length - at);
            sink.accept(ring, at, count);
            at = (at + count) % ring.length;
            remaining -= count;
        }
    }

    /** A consumer of bytes, which must not retain the array. */
    interface Sink {
        void accept(byte[] bytes, int offset, int length);
    }
}
