package io.clusterjar.json.path;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.StepBudget;
import io.clusterjar.json.value.JsonValue;
import java.util.function.LongPredicate;

/** The budget of one command for evaluating paths. It counts steps instead of time, so the outcome is deterministic. */
public final class Work {
    /** A step is a visited value, a comparison, 16 bytes read, or one state of a pattern at one character. */
    public static final long MAX_STEPS = 50_000_000;

    public static final int MAX_MATCHES = 2_000_000;

    private static final int CHECK_INTERVAL_BYTES = 256 * 1024;

    private final LongPredicate hasMemoryFor;
    private final StepBudget steps =
            new StepBudget(MAX_STEPS, "ERR JSONPath evaluation exceeds the limit of " + MAX_STEPS + " steps");
    private long reservedBytes;
    private long checkedBytes;

    /** Creates a budget without a memory limit. */
    public Work() {
        hasMemoryFor = _ -> true;
    }

    /** Creates a budget that also limits memory, except for a command from the master or the AOF. */
    public Work(Call call) {
        hasMemoryFor = bytes -> call.mustObey() || call.hasMemoryFor(bytes);
    }

    /** Counts memory that the command will need later, and throws {@link CommandError} if the sum is not free. */
    public void reserve(long bytes) {
        reservedBytes += bytes;
        if (reservedBytes - checkedBytes >= CHECK_INTERVAL_BYTES) {
            if (!hasMemoryFor.test(reservedBytes)) {
                throw CommandError.outOfMemory();
            }
            checkedBytes = reservedBytes;
        }
    }

    /** Counts steps, and throws {@link CommandError} past the limit. */
    public void spend(long count) {
        steps.spend(count);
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
