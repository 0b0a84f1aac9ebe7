package io.clusterjar.control.state;

import io.clusterjar.LostWrite;
import io.clusterjar.RedisDeployment;
import io.clusterjar.control.session.SessionState;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Counts lost writes per client. The search decodes every recorded write while the nodes are suspended, so its result
 * is reused once there are many writes. Used at safepoints only.
 */
final class LossCounts implements SessionState {
    /** Up to this number of acknowledged writes, every call searches again. */
    static final int MAX_WRITES_WITHOUT_CACHE = 1000;

    /** A result is reused for this multiple of the search's duration, which limits searches to 2% of the time. */
    static final int REUSE_FACTOR = 50;

    /** The longest time for which a result is reused. */
    static final long MAX_REUSE_NS = 3_000_000_000L;

    private final LongSupplier nanoTime;
    private Map<String, Long> counts = Map.of();
    private long generation = -1;
    private long expiresNs;

    LossCounts(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Returns the counts of a deployment that records requests and has acknowledged this number of writes. */
    synchronized Map<String, Long> byClient(RedisDeployment deployment, long acknowledged) {
        if (acknowledged == 0) {
            return Map.of();
        }
        long startNs = nanoTime.getAsLong();
        long current = deployment.timeline().generation();
        if (acknowledged <= MAX_WRITES_WITHOUT_CACHE || generation != current || startNs - expiresNs >= 0) {
            counts = deployment.lostWrites().stream()
                    .collect(Collectors.groupingBy(LostWrite::client, Collectors.counting()));
            generation = current;
            long endNs = nanoTime.getAsLong();
            expiresNs = endNs + Math.min(MAX_REUSE_NS, (endNs - startNs) * REUSE_FACTOR);
        }
        return counts;
    }
}
