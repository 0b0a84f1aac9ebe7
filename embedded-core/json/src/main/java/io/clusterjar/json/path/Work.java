package io.clusterjar.json.path;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.json.value.JsonValue;

/** The budget of one command for evaluating paths. It counts steps instead of time, so the outcome is deterministic. */
public final class Work {
    /** A step is a visited value, a comparison, 16 bytes read, or one state of a pattern at one character. */
    public static final long MAX_STEPS = 50_000_000;

    public static final int MAX_MATCHES = 2_000_000;

    private long steps;

    /** Counts steps, and throws {@link CommandError} past the limit. */
    public void spend(long count) {
        steps += count;
        if (steps > MAX_STEPS) {
            throw new CommandError("ERR JSONPath evaluation exceeds the limit of " + MAX_STEPS + " steps");
        }
    }

    /** Counts the steps for comparing two values. */
    public void spendComparing(JsonValue left, JsonValue right) {
        spendReading(Math.min(left.sizeBytes(), right.sizeBytes()));
    }

    /** Counts the steps for reading so many bytes of values. */
    public void spendReading(long bytes) {
        spend(1 + bytes / 16);
    }

    /** Throws {@link CommandError} if a number of matches is past the limit. */
    public static void checkMatches(long count) {
        if (count > MAX_MATCHES) {
            throw new CommandError("ERR JSONPath result exceeds the limit of " + MAX_MATCHES + " matches");
        }
    }
}
