package io.clusterjar.check;

import java.util.List;
import java.util.Objects;

/**
 * The result of checking a history.
 *
 * @param answer whether the history is valid
 * @param explanation a readable reason for a violation or an unknown answer; empty for a pass
 * @param witnesses a small set of operations that demonstrates the violation
 * @since 0.1.0
 */
public record Verdict(Answer answer, String explanation, List<Operation> witnesses) {
    private static final Verdict PASSED = new Verdict(Answer.PASS, "", List.of());

    /** The validity of a history. */
    public enum Answer {
        /** A correct store could have produced the history. */
        PASS,
        /** No correct store could have produced the history. */
        VIOLATION,
        /** The checker reached its limit or does not support the history. */
        UNKNOWN
    }

    /** Creates a verdict with a copy of the list. */
    public Verdict {
        Objects.requireNonNull(answer, "answer");
        Objects.requireNonNull(explanation, "explanation");
        Objects.requireNonNull(witnesses, "witnesses");
        witnesses = List.copyOf(witnesses);
    }

    /** {@return the verdict for a valid history} */
    public static Verdict pass() {
        return PASSED;
    }

    /**
     * Creates the verdict for an invalid history.
     *
     * @param explanation the reason, to which one line per witness is appended
     * @param witnesses the operations that demonstrate the violation
     * @return the verdict
     */
    public static Verdict violation(String explanation, List<Operation> witnesses) {
        Objects.requireNonNull(explanation, "explanation");
        Objects.requireNonNull(witnesses, "witnesses");
        StringBuilder text = new StringBuilder(explanation);
        for (Operation witness : witnesses) {
            text.append("\n  ").append(witness);
        }
        return new Verdict(Answer.VIOLATION, text.toString(), witnesses);
    }

    /**
     * Creates an inconclusive verdict.
     *
     * @param why the reason
     * @return the verdict
     */
    public static Verdict unknown(String why) {
        Objects.requireNonNull(why, "why");
        return new Verdict(Answer.UNKNOWN, why, List.of());
    }

    /** {@return true if the history is valid} */
    public boolean isPass() {
        return answer == Answer.PASS;
    }

    /** {@return true if the history is definitely invalid} */
    public boolean isViolation() {
        return answer == Answer.VIOLATION;
    }

    /**
     * Asserts that the history is valid.
     *
     * @throws AssertionError with the explanation, if the answer is a violation or unknown
     */
    public void orThrow() {
        if (!isPass()) {
            throw new AssertionError(this.toString());
        }
    }

    @Override
    public String toString() {
        return explanation.isEmpty() ? answer.toString() : answer + ": " + explanation;
    }
}
