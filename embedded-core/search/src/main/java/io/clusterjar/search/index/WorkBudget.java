package io.clusterjar.search.index;

import io.clusterjar.engine.command.CommandError;

/**
 * The work that one command may still do. It counts steps instead of reading a clock, so that a timeout is
 * deterministic. One unit is about one posting, one row or 16 bytes.
 */
public final class WorkBudget {
    public static final String TIMEOUT = "Timeout limit was reached";

    /** The units that one millisecond of a timeout allows. */
    public static final long UNITS_PER_MS = 200_000;

    /** The limit of every command, also without a timeout. */
    public static final long MAX_UNITS = 1_000_000_000;

    private final String error;
    private long remaining;

    public WorkBudget(long units) {
        this(units, TIMEOUT);
    }

    WorkBudget(long units, String error) {
        this.error = error;
        remaining = units;
    }

    /** Returns the budget of a timeout, where 0 means the largest budget. */
    public static WorkBudget ofTimeout(long timeoutMs) {
        boolean isLargest = timeoutMs == 0 || timeoutMs > MAX_UNITS / UNITS_PER_MS;
        return new WorkBudget(isLargest ? MAX_UNITS : timeoutMs * UNITS_PER_MS);
    }

    /**
     * Accounts for work.
     *
     * @throws CommandError if the budget is exhausted
     */
    public void spend(long units) {
        remaining = units > remaining ? -1 : remaining - units;
        if (remaining < 0) {
            throw new CommandError(error);
        }
    }

    public boolean isExhausted() {
        return remaining < 0;
    }
}
