package io.clusterjar.engine.replication;

/**
 * The pace of the full resyncs with which an edge replica gets past a command or a lack of space. The cause can return
 * after each one, so the delay also grows across those that succeed.
 */
final class ForcedResyncs {
    static final long FIRST_DELAY_MS = 10_000;
    static final long MAX_DELAY_MS = 30 * 60_000;

    private long delayMs;
    private long sinceMs;

    /** Called when the replica has closed its link. The delay starts again if the link has lasted. */
    void onStopped(long monotonicMs) {
        delayMs = monotonicMs - sinceMs > MAX_DELAY_MS ? FIRST_DELAY_MS : Math.max(delayMs, FIRST_DELAY_MS);
        sinceMs = monotonicMs;
    }

    /** Called when the master has agreed to send a snapshot. */
    void onStarted(long monotonicMs) {
        delayMs = Math.clamp(2 * delayMs, FIRST_DELAY_MS, MAX_DELAY_MS);
        sinceMs = monotonicMs;
    }

    boolean isDue(long monotonicMs) {
        return monotonicMs - sinceMs >= delayMs;
    }
}
