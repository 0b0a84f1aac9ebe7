package io.clusterjar.search.index;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.StepBudget;
import io.clusterjar.search.error.ErrorCode;
import io.clusterjar.search.error.SearchError;

/**
 * Converts the timeout of a query to steps. One step is about one posting, one row or 16 bytes.
 *
 * <p>After a timeout, sorting, explaining and loading the partial result can each take as long again. Vector search is
 * exact, and must not time out where Redis' graph would not. Its distances therefore count only on {@code REDIS_8_8},
 * against a timeout below 500 ms, and not in {@code FT.AGGREGATE}. Such a result stays complete and gets the warning.
 */
public final class Timeouts {
    public static final String ERROR = "Timeout limit was reached";

    /** The steps that one millisecond of a timeout allows. */
    public static final long STEPS_PER_MS = 200_000;

    /** The limit of every command, also without a timeout. */
    public static final long MAX_STEPS = 1_000_000_000;

    private Timeouts() {}

    /** Returns the budget of a timeout, where 0 means the largest budget. */
    public static StepBudget budget(long timeoutMs) {
        boolean isLargest = timeoutMs == 0 || timeoutMs > MAX_STEPS / STEPS_PER_MS;
        return new StepBudget(isLargest ? MAX_STEPS : timeoutMs * STEPS_PER_MS, Timeouts::error);
    }

    public static CommandError error() {
        return new SearchError(ErrorCode.TIMEOUT, ERROR);
    }
}
