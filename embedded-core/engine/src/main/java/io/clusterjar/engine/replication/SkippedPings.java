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

    /** Takes over the pings of a resized backlog. Bytes that did not fit into {@code limitBytes} stay displaced. */
    void copyFrom(SkippedPings other, long endOffset, int limitBytes) {
        gaps.addAll(other.gaps);
        totalBytes = other.totalBytes;
        firstOffset = other.firstOffset;
        trim(endOffset, limitBytes);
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
     * Returns true if the bytes from {@code offset} onwards and the pings among them fit into {@code limitBytes}. A
     * replica that needs the byte right after a gap was online during that skip.
     */
    boolean fitsFrom(long offset, long endOffset, int limitBytes) {
        long neededBytes = endOffset - offset;
        for (Gap gap : gaps) {
            if (gap.offset > offset) {
                neededBytes += gap.lengthBytes;
            }
        }
        return offset >= firstOffset && neededBytes <= limitBytes;
    }

    long totalBytes() {
        return totalBytes;
    }
}
