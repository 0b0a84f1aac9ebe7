package io.clusterjar.engine.replication;

/**
 * The delay before a replica requests another full resync after one that has failed. Each attempt costs the
 * master a snapshot, and the next one will probably fail too.
 */
final class ResyncBackoff {
    static final long FIRST_DELAY_MS = 2_000;
    static final long MAX_DELAY_MS = 60_000;
    static final long MAX_TRANSFER_DELAY_MS = 16_000;
    static final long MAX_RELOAD_DELAY_MS = 30 * 60_000;

    private long delayMs;
    private long refusedAtMs;
    private boolean failedBefore;

    /** Doubles the delay and returns it. */
    long onRefused(long monotonicMs) {
        delayMs = Math.clamp(delayMs * 2, FIRST_DELAY_MS, MAX_DELAY_MS);
        refusedAtMs = monotonicMs;
        return delayMs;
    }

    /** Like {@link #onRefused}, but with a higher limit, for the snapshot of a central server. */
    long onDiscarded(long monotonicMs) {
        delayMs = Math.clamp(delayMs * 2, FIRST_DELAY_MS, MAX_RELOAD_DELAY_MS);
        refusedAtMs = monotonicMs;
        return delayMs;
    }

    /** Like {@link #onRefused}, but longer, for an attempt that has interrupted the clients of the replica. */
    long onReloaded(long monotonicMs) {
        delayMs = Math.clamp(delayMs * 2, MAX_DELAY_MS, MAX_RELOAD_DELAY_MS);
        refusedAtMs = monotonicMs;
        return delayMs;
    }

    /** Like {@link #onRefused}, but shorter and only from the second failure on, for a cause that can pass by itself. */
    void onFailed(long monotonicMs) {
        if (failedBefore && isDue(monotonicMs)) {
            delayMs = Math.clamp(delayMs * 2, FIRST_DELAY_MS, MAX_TRANSFER_DELAY_MS);
            refusedAtMs = monotonicMs;
        }
        failedBefore = true;
    }

    boolean isDue(long monotonicMs) {
        return delayMs == 0 || monotonicMs - refusedAtMs >= delayMs;
    }

    boolean isActive() {
        return delayMs > 0;
    }

    void reset() {
        delayMs = 0;
        failedBefore = false;
    }
}
