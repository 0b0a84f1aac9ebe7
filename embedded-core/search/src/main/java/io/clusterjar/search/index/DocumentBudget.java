package io.clusterjar.search.index;

import io.clusterjar.engine.command.StepBudget;

/** The work of indexing one document. An entry in the index is one step, and so are 16 bytes of a value. */
final class DocumentBudget {
    static final long MAX_STEPS = 10_000_000;
    static final int BYTES_PER_STEP = 16;

    private static final String EXCEEDED = "A document is limited to " + MAX_STEPS + " units of indexing work";

    private final StepBudget budget = new StepBudget(MAX_STEPS, EXCEEDED);
    private long spent;

    /** Counts steps, and throws {@link DocumentLimitException} past the limit. */
    void spend(long steps) {
        spent += steps;
        budget.count(steps);
        if (budget.isExhausted()) {
            throw new DocumentLimitException(EXCEEDED);
        }
    }

    long spent() {
        return spent;
    }
}
