package io.clusterjar.engine.replication;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The pings that clock advances have left out of a backlog. They would have displaced older bytes, so a replica that
 * was disconnected during a long advance needs a full resync, as it does if every ping is sent.
 */
final class SkippedPings {
    /** Pings that would have preceded the byte at {@code offset}. */
    private record Gap(long offset, long lengthBytes) {}

    /** Oldest first. Each has at least one ping, so the size of the backlog limits their number. */
    private final Deque<Gap> gaps = new ArrayDeque<>(0);

    private long totalBytes;
    /** Earlier bytes are known to be displaced. */
    private long firstOffset = Long.MIN_VALUE;

    /** Records pings at the end of a backlog that holds {@code limitBytes}. */
    void add(long endOffset, long lengthBytes, int limitBytes) {
        if (lengthBytes > 0) {
            gaps.addLast(new Gap(endOffset, lengthBytes));
            totalBytes += lengthBytes;
            trim(endOffset, limitBytes);
        }
    }

    /** Takes over the pings of a backlog that is resized. */
    void copyFrom(SkippedPings other) {
        gaps.addAll(other.gaps);
        totalBytes = other.totalBytes;
        firstOffset = other.firstOffset;
    }

    /** Drops or shortens the oldest gaps until everything from the first one onwards fits. */
    private void trim(long endOffset, int limitBytes) {
        while (!gaps.isEmpty()) {
            Gap oldest = gaps.getFirst();
            long excessBytes = endOffset - oldest.offset + totalBytes - limitBytes;
            if (excessBytes <= 0) {
                return;
            }
            gaps.removeFirst();
            firstOffset = oldest.offset;
            totalBytes -= Math.min(excessBytes, oldest.lengthBytes);
            if (excessBytes < oldest.lengthBytes) {
                gaps.addFirst(new Gap(oldest.offset, oldest.lengthBytes - excessBytes));
            }
        }
    }

    /**
     * Returns the first offset that a backlog of {@code limitBytes} would still hold with the pings. A replica that
     * needs the byte right after a gap was online during that skip, so it does not need those pings.
     */
    long firstOffset(long endOffset, int limitBytes) {
        trim(endOffset, limitBytes);
        return Math.max(firstOffset, endOffset - (limitBytes - totalBytes));
    }

    long totalBytes() {
        return totalBytes;
    }
}
