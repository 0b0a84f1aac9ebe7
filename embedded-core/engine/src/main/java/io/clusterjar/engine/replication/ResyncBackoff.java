package io.clusterjar.engine.replication;

/**
 * The delay before a replica requests another full resync after an RDB that it cannot read. Each attempt costs the
 * master a snapshot, and the next one will fail too unless a server is replaced or reconfigured.
 */
final class ResyncBackoff {
    static final long FIRST_DELAY_MS = 2_000;
    static final long MAX_DELAY_MS = 60_000;
    static final long MAX_RELOAD_DELAY_MS = 30 * 60_000;

    private long delayMs;
    private long refusedAtMs;

    /** Doubles the delay and returns it. */
    long onRefused(long monotonicMs) {
        delayMs = Math.min(MAX_DELAY_MS, Math.max(FIRST_DELAY_MS, delayMs * 2));
        refusedAtMs = monotonicMs;
        return delayMs;
    }

    /** Like {@link #onRefused}, but longer, for an attempt that has interrupted the clients of the replica. */
    long onReloaded(long monotonicMs) {
        delayMs = Math.min(MAX_RELOAD_DELAY_MS, Math.max(MAX_DELAY_MS, delayMs * 2));
        refusedAtMs = monotonicMs;
        return delayMs;
    }

    boolean isDue(long monotonicMs) {
        return delayMs == 0 || monotonicMs - refusedAtMs >= delayMs;
    }

    boolean isActive() {
        return delayMs > 0;
    }

    void reset() {
        delayMs = 0;
    }
}
