package io.clusterjar.internal.launch;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/**
 * Counts the warnings of one node, because a cron that retries can repeat one thousands of times in a clock advance.
 * Warnings that differ only in numbers, addresses, IDs or {@code name=value} fields count as the same.
 * Used on the node's loop or at a safepoint.
 */
final class RepeatedWarnings {
    /** How often the same warning is logged until the next restart, reset or quiet period. */
    static final int MAX_REPEATS = 5;
    /** The least recent warning is forgotten beyond this number. */
    static final int MAX_KINDS = 100;

    /** A warning that returns after this time belongs to a new incident, and starts its count again. */
    static final long QUIET_NS = TimeUnit.MINUTES.toNanos(10);

    private record Seen(int count, long lastNs) {}

    private final SequencedMap<String, Seen> counts = new LinkedHashMap<>();
    private int resets;

    /**
     * Returns how often the warning has now occurred, up to {@link #MAX_REPEATS} plus one.
     *
     * @param currentResets the number of resets of the deployment; each starts the count again
     * @param nowNs the time, or always 0 if only a reset starts the count again
     */
    int count(String warning, int currentResets, long nowNs) {
        if (currentResets != resets) {
            resets = currentResets;
            counts.clear();
        }
        String kind = withoutValues(warning);
        Seen before = counts.remove(kind);
        int count =
                before == null || nowNs - before.lastNs() >= QUIET_NS ? 1 : Math.min(before.count(), MAX_REPEATS) + 1;
        counts.put(kind, new Seen(count, nowNs));
        if (counts.size() > MAX_KINDS) {
            counts.pollFirstEntry();
        }
        return count;
    }

    /**
     * Removes the words that contain a digit or an equals sign. Uses no regular expression, whose classes might have to
     * be initialised while the heap is full.
     */
    private static String withoutValues(String text) {
        StringBuilder rest = new StringBuilder(text.length());
        int wordStart = 0;
        boolean isValue = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == ' ') {
                wordStart = rest.append(c).length();
                isValue = false;
            } else if (c == '=' || Character.isDigit(c)) {
                rest.setLength(wordStart);
                isValue = true;
            } else if (!isValue) {
                rest.append(c);
            }
        }
        return rest.toString();
    }
}
