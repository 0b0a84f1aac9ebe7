package io.clusterjar.engine.cluster.gossip;

import org.agrona.collections.Object2LongHashMap;

/**
 * The failure reports about one node, with the latest time per reporter. When a large cluster is partitioned, each node
 * keeps hundreds of reports for each node on the other side.
 */
final class FailureReports {
    private static final long NONE = Long.MIN_VALUE;

    private final Object2LongHashMap<KnownNode> times = new Object2LongHashMap<>(NONE);
    /** A lower bound of all report times. */
    private long oldestMs = Long.MAX_VALUE;

    /** Adds or refreshes a report. Returns true if it is new. */
    boolean add(KnownNode reporter, long nowMs) {
        oldestMs = Math.min(oldestMs, nowMs);
        return times.put(reporter, nowMs) == NONE;
    }

    boolean remove(KnownNode reporter) {
        return times.removeKey(reporter) != NONE;
    }

    /** Discards reports older than {@code ttlMs} and returns the number that remain. */
    int count(long nowMs, long ttlMs) {
        if (!times.isEmpty() && nowMs - oldestMs > ttlMs) {
            removeBefore(nowMs - ttlMs);
        }
        return times.size();
    }

    /** Adds {@code deltaMs} to the times from {@code earliestMs} onwards. */
    void shift(long earliestMs, long deltaMs) {
        times.replaceAll((_, reportedMs) -> reportedMs >= earliestMs ? reportedMs + deltaMs : reportedMs);
        oldestMs += Math.min(0, deltaMs);
    }

    private void removeBefore(long earliestMs) {
        oldestMs = Long.MAX_VALUE;
        Object2LongHashMap<KnownNode>.ValueIterator iterator = times.values().iterator();
        while (iterator.hasNext()) {
            long reportedMs = iterator.nextLong();
            if (reportedMs < earliestMs) {
                iterator.remove();
            } else {
                oldestMs = Math.min(oldestMs, reportedMs);
            }
        }
    }
}
