package io.clusterjar.timeline;

import io.clusterjar.net.virtual.LinkId;
import io.clusterjar.net.virtual.Links;
import java.util.LinkedHashMap;
import java.util.Map;

/** A network fault with counts of the traffic that it stopped. Guarded by the recorder's lock. */
final class FaultInfo {
    /** Limit on per-link counters. Further links count only towards the total. */
    static final int MAX_LINKS = 4096;

    final long number;
    final String description;
    final Links links;
    long begunNs;
    /** -1 while the fault is active. */
    long endedNs = -1;

    private final Map<LinkId, long[]> stopped = new LinkedHashMap<>();
    private long sum;

    FaultInfo(long number, String description, Links links, long begunNs) {
        this.number = number;
        this.description = description;
        this.links = links;
        this.begunNs = begunNs;
    }

    /** Increments and returns the count for a link. */
    long stopped(LinkId link) {
        sum++;
        long[] count = stopped.get(link);
        if (count == null) {
            if (stopped.size() == MAX_LINKS) {
                return sum;
            }
            count = new long[1];
            stopped.put(link, count);
        }
        return ++count[0];
    }

    long sum() {
        return sum;
    }

    Map<LinkId, long[]> links() {
        return stopped;
    }
}
