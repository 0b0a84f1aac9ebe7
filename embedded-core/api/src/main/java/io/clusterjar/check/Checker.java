package io.clusterjar.check;

/**
 * A consistency check that decides whether a correct store could have produced a {@link History}. The built-in checkers
 * are stateless and thread-safe.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface Checker {
    /**
     * Checks a history. Operations of unsupported kinds are ignored. If there are no others, the verdict of a built-in
     * checker is unknown. For the history of a simulation run, the simulation judges that over all seeds instead.
     *
     * @param history the history to check
     * @return the verdict
     */
    Verdict check(History history);

    /**
     * Combines this checker with another.
     *
     * @param other the checker to run unless this one reports a violation
     * @return a checker that returns the first violation, otherwise the first unknown verdict, otherwise a pass
     */
    default Checker and(Checker other) {
        return history -> {
            Verdict first = check(history);
            if (first.isViolation()) {
                return first;
            }
            Verdict second = other.check(history);
            return second.isViolation() || first.isPass() ? second : first;
        };
    }
}
