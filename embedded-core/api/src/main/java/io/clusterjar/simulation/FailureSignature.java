package io.clusterjar.simulation;

import io.clusterjar.access.simulation.AppWorkload;
import io.clusterjar.check.InvariantViolation;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The signature of a failure. All workload exceptions share one invariant name, so they are distinguished by type and
 * location. Both are names, because two runs of an application may use different class loaders.
 *
 * @param invariant the violated invariant
 * @param thrown the type of the workload's exception; empty for other failures
 * @param location the frame in the workload's own code; empty matches any location
 */
record FailureSignature(String invariant, Optional<String> thrown, Optional<String> location) {
    /** The packages of the JDK and of assertion libraries, whose frames do not identify a failure. */
    private static final Pattern LIBRARY = Pattern.compile(
            "(java|jdk|sun|kotlin|org\\.(junit|opentest4j|assertj|hamcrest)|com\\.google\\.common\\.truth)\\..*");

    static FailureSignature of(InvariantViolation violation, Workload workload) {
        Throwable cause = violation.getCause();
        if (cause == null || !violation.invariant().equals(SeedRun.WORKLOAD)) {
            return new FailureSignature(violation.invariant(), Optional.empty(), Optional.empty());
        }
        String workloadClass = topLevelClass(workload.getClass().getName());
        Optional<String> location = Arrays.stream(cause.getStackTrace())
                .takeWhile(frame -> !isStartOfRun(frame))
                .filter(frame -> workload instanceof AppWorkload
                        ? !LIBRARY.matcher(frame.getClassName()).matches()
                        : topLevelClass(frame.getClassName()).equals(workloadClass))
                .map(frame -> frame.getClassName() + "." + frame.getMethodName() + ":" + frame.getLineNumber())
                .findFirst();
        return new FailureSignature(
                violation.invariant(), Optional.of(cause.getClass().getName()), location);
    }

    /** Returns true for the outermost frame of a run. The frames below it belong to the caller. */
    private static boolean isStartOfRun(StackTraceElement frame) {
        return frame.getClassName().equals(SeedRun.class.getName())
                && frame.getMethodName().equals("play");
    }

    /** Drops the location, because a {@link PreparedRun} may have used a different workload. */
    FailureSignature withoutLocation() {
        return new FailureSignature(invariant, thrown, Optional.empty());
    }

    /** Returns true if {@code other} matches this signature. */
    boolean matches(FailureSignature other) {
        return invariant.equals(other.invariant)
                && thrown.equals(other.thrown)
                && (location.isEmpty() || location.equals(other.location));
    }

    /** Returns the top-level class, which lambdas and nested classes share. */
    private static String topLevelClass(String className) {
        int nested = className.indexOf('$');
        return nested < 0 ? className : className.substring(0, nested);
    }
}
