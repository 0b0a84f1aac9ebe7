package io.clusterjar.engine.store;

import io.clusterjar.engine.port.time.RandomSource;

/**
 * The LFU state that {@link KeyEntry#access()} holds under an LFU policy, as in Redis: a logarithmic counter from 0 to
 * 255, and the minute of its last update, from which it decays (<a
 * href="https://redis.io/docs/latest/develop/reference/eviction/">Key eviction</a>).
 *
 * <pre>
 *   | minute, 16 bits | counter, 8 bits |
 * </pre>
 */
public final class LfuCounter {
    /** The counter of a new key, which protects it from immediate eviction ({@code LFU_INIT_VAL}). */
    public static final int INITIAL = 5;

    private static final int MAX = 255;
    private static final int MINUTE_MASK = 0xFFFF;
    private static final int MINUTE_SHIFT = 8;
    private static final long MINUTE_MS = 60_000;

    private LfuCounter() {}

    /** Combines a counter from 0 to 255 with the current minute. */
    public static int encode(int counter, long nowMs) {
        return minute(nowMs) << MINUTE_SHIFT | counter;
    }

    /** Returns true for an LFU state, and false for an LRU time in Unix seconds, which needs more bits. */
    public static boolean isLfuState(int access) {
        return access >>> MINUTE_SHIFT + Short.SIZE == 0;
    }

    /**
     * Returns the counter after decay.
     *
     * @param decayMinutes {@code lfu-decay-time}: minutes per decrement, or 0 for no decay
     */
    public static int counter(int state, long nowMs, int decayMinutes) {
        int counter = state & MAX;
        if (decayMinutes == 0) {
            return counter;
        }
        int now = minute(nowMs);
        int then = state >>> MINUTE_SHIFT & MINUTE_MASK;
        int elapsed = now >= then ? now - then : MINUTE_MASK - then + now;
        return Math.max(0, counter - elapsed / decayMinutes);
    }

    /**
     * Returns the state after one more access.
     *
     * @param logFactor {@code lfu-log-factor}: a larger factor needs more accesses per increment; 0 counts every access
     */
    public static int increment(int state, long nowMs, int decayMinutes, int logFactor, RandomSource random) {
        int counter = counter(state, nowMs, decayMinutes);
        if (counter < MAX && random.nextDouble() < 1.0 / ((double) Math.max(0, counter - INITIAL) * logFactor + 1)) {
            counter++;
        }
        return encode(counter, nowMs);
    }

    private static int minute(long nowMs) {
        return (int) (nowMs / MINUTE_MS & MINUTE_MASK);
    }
}
