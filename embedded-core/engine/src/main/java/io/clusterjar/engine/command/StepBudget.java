package io.clusterjar.engine.command;

import java.util.function.Supplier;

/**
 * The work that one command of a module may still do. It counts steps instead of reading a clock, so that the outcome
 * is the same on every machine. Each user defines what a step is.
 */
public final class StepBudget {
    private final Supplier<CommandError> error;
    private long remaining;

    /** Creates a budget. {@code error} is the reply past the limit, with its error code. */
    public StepBudget(long maxSteps, String error) {
        this(maxSteps, () -> new CommandError(error));
    }

    /** Creates a budget that throws the supplied error past the limit. */
    public StepBudget(long maxSteps, Supplier<CommandError> error) {
        this.error = error;
        remaining = maxSteps;
    }

    /** Counts steps, and throws {@link CommandError} past the limit. */
    public void spend(long steps) {
        count(steps);
        check();
    }

    /** Counts steps without throwing, for work that must not stop halfway. */
    public void count(long steps) {
        remaining = steps > remaining ? -1 : remaining - steps;
    }

    /** Throws {@link CommandError} if the steps so far are past the limit. */
    public void check() {
        if (isExhausted()) {
            throw error.get();
        }
    }

    public boolean isExhausted() {
        return remaining < 0;
    }
}
