package io.clusterjar.check;

import io.clusterjar.internal.check.LinearizationSearch;
import io.clusterjar.internal.check.PerKeyChecks;
import java.util.List;
import java.util.Objects;

/**
 * A linearizability checker for any {@link Model}. For each key, it searches for a sequential order of the operations
 * that respects real-time order and explains every result.
 *
 * <p>It uses the algorithm of Wing and Gong with Lowe's memoisation ("Testing for linearizability", 2017). The search
 * can take exponential time, so it stops at a step limit with {@link Verdict.Answer#UNKNOWN}. Counting steps instead of
 * time keeps the verdict deterministic.
 *
 * <p>An operation with an unknown outcome may take effect at any time after its invocation, or never. If a key fails
 * the check but was also modified by operations that the model does not support, the verdict is unknown.
 *
 * @param <S> the type of the model's state
 * @since 0.1.0
 */
public final class LinearizabilityChecker<S> implements Checker {
    /** The default maximum number of search steps per key. */
    public static final long DEFAULT_STEP_LIMIT = 2_000_000;

    private final Model<S> model;
    private final long stepLimit;

    /**
     * Creates a checker with {@link #DEFAULT_STEP_LIMIT}.
     *
     * @param model the sequential specification
     */
    public LinearizabilityChecker(Model<S> model) {
        this(model, DEFAULT_STEP_LIMIT);
    }

    /**
     * Creates a checker with a step limit.
     *
     * @param model the sequential specification
     * @param stepLimit the maximum number of search steps per key; at least 1
     * @throws IllegalArgumentException if {@code stepLimit} is less than 1
     */
    public LinearizabilityChecker(Model<S> model, long stepLimit) {
        Objects.requireNonNull(model, "model");
        if (stepLimit < 1) {
            throw new IllegalArgumentException("stepLimit=" + stepLimit + " must be at least 1");
        }
        this.model = model;
        this.stepLimit = stepLimit;
    }

    @Override
    public Verdict check(History history) {
        Verdict verdict = PerKeyChecks.checkEachKey(
                operationsOf(history),
                model::knows,
                operations -> new LinearizationSearch<>(model, operations, stepLimit).run());
        return history.requireSeen("LinearizabilityChecker", model::knows, verdict);
    }

    /** Keeps each {@code GET} as a READ if the model supports both reads and increments. */
    private List<Operation> operationsOf(History history) {
        return model.knows(Kind.READ) && model.knows(Kind.INCREMENT)
                ? history.operations()
                : PerKeyChecks.normalize(history);
    }
}
