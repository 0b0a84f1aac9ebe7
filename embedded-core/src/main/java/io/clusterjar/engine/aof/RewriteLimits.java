package io.clusterjar.engine.aof;

/** Exponential backoff for automatic rewrites: one minute after three consecutive failures, doubling up to an hour. */
final class RewriteLimits {
    private static final int TOLERATED = 3;
    private static final int MAX_MINUTES = 60;
    private static final long MINUTE_MS = 60_000;

    private long failures;
    private int minutes;
    private long untilMs;

    void succeeded() {
        failures = 0;
        minutes = 0;
        untilMs = 0;
    }

    void failed(long nowMs) {
        failures++;
        if (failures >= TOLERATED) {
            minutes = Math.min(MAX_MINUTES, Math.max(1, minutes * 2));
            untilMs = nowMs + minutes * MINUTE_MS;
        }
    }

    long failures() {
        return failures;
    }

    boolean hold(long nowMs) {
        return nowMs < untilMs;
    }
}
