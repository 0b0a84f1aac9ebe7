package io.clusterjar.engine.core;

/**
 * The replicas that a master counts for {@code min-replicas-to-write}.
 *
 * @param required the value of {@code min-replicas-to-write}, or 0 if the check is disabled
 * @param good the number of online replicas within {@code min-replicas-max-lag}
 * @param recent the number of those that have acknowledged within {@link #recentMs}
 */
public record GoodReplicas(int required, int good, int recent) {
    public static final GoodReplicas NOT_REQUIRED = new GoodReplicas(0, 0, 0);

    /** A healthy replica acknowledges once per second, and its timer can be late. */
    private static final long MIN_RECENT_MS = 1200;

    /**
     * Returns the greatest age of an acknowledgement at which a replica stays good on a healed link. TCP doubles its
     * retransmission timeout, so the next acknowledgement can take as long again.
     */
    public static long recentMs(long maxLagSeconds) {
        return Math.max(MIN_RECENT_MS, maxLagSeconds * 1000 / 2);
    }

    /** Returns true if the master replies {@code NOREPLICAS} to writes. */
    public boolean areTooFew() {
        return good < required;
    }
}
