package io.clusterjar.edge.internal.machine;

import java.util.concurrent.TimeUnit;

/** The delays between the restarts of one node. Not thread-safe. */
final class Backoff {
    static final long FIRST_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(100);
    static final long MAX_DELAY_NS = TimeUnit.SECONDS.toNanos(10);
    /** A node that ran for this long restarts after the first delay again. */
    static final long STABLE_NS = TimeUnit.SECONDS.toNanos(60);

    private long delayNs = FIRST_DELAY_NS;

    /** Returns the delay before the next attempt, after the node ran for {@code uptimeNs}. */
    long nextDelayNs(long uptimeNs) {
        long result = uptimeNs >= STABLE_NS ? FIRST_DELAY_NS : delayNs;
        delayNs = Math.min(MAX_DELAY_NS, result * 2);
        return result;
    }
}
