package io.clusterjar.simulation;

import io.clusterjar.check.InvariantViolation;
import java.util.Arrays;
import java.util.Optional;

/**
 * The signature of a failure. All workload exceptions share one invariant name, so they are distinguished by type and
 * location.
 *
 * @param invariant the violated invariant
 * @param thrown the type of the workload's exception; empty for other failures
 * @param place the frame in the workload's own code; empty matches any location
 */
record Failure(String invariant, Optional<Class<?>> thrown, Optional<StackTraceElement> place) {
    static Failure of(InvariantViolation violation, Workload workload) {
        Throwable cause = violation.getCause();
        if (cause == null || !violation.invariant().equals(SeedRun.WORKLOAD)) {
            return new Failure(violation.invariant(), Optional.empty(), Optional.empty());
        }
        String own = file(workload.getClass().getName());
        Optional<StackTraceElement> place = Arrays.stream(cause.getStackTrace())
                .takeWhile(
                        frame -> !frame.getClassName().equals(PreparedRun.class.getName())) // skip the caller's frames
                .filter(frame -> file(frame.getClassName()).equals(own))
                .findFirst();
        return new Failure(violation.invariant(), Optional.of(cause.getClass()), place);
    }

    /** Drops the location, because a {@link PreparedRun} may have used a different workload. */
    Failure anywhere() {
        return new Failure(invariant, thrown, Optional.empty());
    }

    /** Returns true if {@code other} matches this signature. */
    boolean covers(Failure other) {
        return invariant.equals(other.invariant)
                && thrown.equals(other.thrown)
                && (place.isEmpty() || place.equals(other.place));
    }

    /** Returns the top-level class, which lambdas and nested classes share. */
    private static String file(String className) {
        int nested = className.indexOf('$');
        return nested < 0 ? className : className.substring(0, nested);
    }
}
