package io.clusterjar.engine.persistence.aof;

/** Exponential backoff for automatic rewrites: one minute after three consecutive failures, doubling up to a limit. */
final class RewriteBackoff {
    private static final int FAILURE_THRESHOLD = 3;
    private static final int MAX_MINUTES = 60;
    private static final long MINUTE_MS = 60_000;

    private long failures;
    private int minutes;
    private long untilMs;

    void reset() {
        failures = 0;
        minutes = 0;
        untilMs = 0;
    }

    void onFailure(long nowMs, long maxMs) {
        failures++;
        if (failures >= FAILURE_THRESHOLD) {
            minutes = Math.clamp(minutes * 2L, 1, MAX_MINUTES);
            untilMs = nowMs + Math.min(maxMs, minutes * MINUTE_MS);
        }
    }

    long failures() {
        return failures;
    }

    boolean isActive(long nowMs) {
        return nowMs < untilMs;
    }

    long remainingMs(long nowMs) {
        return Math.max(0, untilMs - nowMs);
    }
}
