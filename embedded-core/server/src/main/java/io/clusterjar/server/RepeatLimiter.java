package io.clusterjar.server;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Limits the rate of equal log lines with a token bucket for each, so that retries cannot fill a disk. Thread-safe. */
final class RepeatLimiter {
    static final int BURST = 100;
    static final long REFILL_NS = TimeUnit.MINUTES.toNanos(1);
    /** The least recent line is forgotten beyond this number. */
    static final int MAX_LINES = 256;

    /** Offsets and the ports of clients, which differ in each attempt. */
    private static final Pattern LARGE_NUMBER = Pattern.compile("\\d{5,}");

    /** The time at which each line's bucket is full again. */
    private final SequencedMap<String, Long> fullAtNs = new LinkedHashMap<>(16, 0.75f, true);

    /** Takes a token of this line, or returns false if it has none. */
    synchronized boolean tryAcquire(String line, long nowNs) {
        String key = LARGE_NUMBER.matcher(line).replaceAll("");
        long missingNs = Math.max(0, fullAtNs.getOrDefault(key, nowNs) - nowNs);
        if (missingNs > (BURST - 1) * REFILL_NS) {
            return false;
        }
        fullAtNs.put(key, nowNs + missingNs + REFILL_NS);
        if (fullAtNs.size() > MAX_LINES) {
            fullAtNs.pollFirstEntry();
        }
        return true;
    }
}
