package io.clusterjar.internal.timeline;

import io.clusterjar.runtime.virtualnet.LinkId;
import io.clusterjar.runtime.virtualnet.Links;
import java.util.LinkedHashMap;
import java.util.Map;

/** A network fault with counts of the traffic that it stopped. Guarded by the recorder's lock. */
final class FaultCounter {
    /** Limit on per-link counters. Further links count only towards the total. */
    static final int MAX_LINKS = 4096;

    final long number;
    final String description;
    final Links links;
    /** The ID in the fault registry, or 0 for a power outage. */
    long id;

    long startNs;
    /** -1 while the fault is active. */
    long endNs = -1;

    private final Map<LinkId, long[]> counts = new LinkedHashMap<>();
    private long total;

    FaultCounter(long number, String description, Links links, long startNs) {
        this.number = number;
        this.description = description;
        this.links = links;
        this.startNs = startNs;
    }

    /** Increments and returns the count for a link. */
    long increment(LinkId link) {
        total++;
        long[] count = counts.get(link);
        if (count == null) {
            if (counts.size() == MAX_LINKS) {
                return total;
            }
            count = new long[1];
            counts.put(link, count);
        }
        return ++count[0];
    }

    long total() {
        return total;
    }

    Map<LinkId, long[]> countsByLink() {
        return counts;
    }
}
