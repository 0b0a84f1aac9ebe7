package io.clusterjar.agent.internal.junit;

import io.clusterjar.agent.internal.loader.ApplicationLoader;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;
import org.opentest4j.ValueWrapper;

/**
 * Stands in for an exception of a class from a run's loader. Build tools serialize a failure and load its classes by
 * name, and JUnit keeps it until the end, so it must not refer to that loader or to the application's objects.
 */
final class ReportableFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private ReportableFailure(String description) {
        super(description);
    }

    /** Prints as the original did. */
    @Override
    @SuppressWarnings("OverrideThrowableToString")
    public String toString() {
        return String.valueOf(getMessage());
    }

    /** Returns the failure, or a copy if it refers to a run's classes. An assertion or an abort remains one. */
    static Throwable of(Throwable failure) {
        return copy(failure, new IdentityHashMap<>());
    }

    private static Throwable copy(Throwable failure, Map<Throwable, Throwable> copies) {
        if (!refersToRun(failure, Collections.newSetFromMap(new IdentityHashMap<>()))) {
            return failure;
        }
        Throwable known = copies.get(failure);
        if (known != null) {
            return known;
        }
        Throwable copy = withoutCause(failure);
        copies.put(failure, copy);
        copy.setStackTrace(failure.getStackTrace());
        if (failure.getCause() != null) {
            copy.initCause(copy(failure.getCause(), copies));
        }
        for (Throwable suppressed : failure.getSuppressed()) {
            copy.addSuppressed(copy(suppressed, copies));
        }
        return copy;
    }

    private static Throwable withoutCause(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        if (failure instanceof TestAbortedException
                || failure.getClass().getName().equals("org.junit.AssumptionViolatedException")) {
            return new TestAbortedException(message);
        }
        if (failure instanceof AssertionFailedError compared
                && compared.isExpectedDefined()
                && compared.isActualDefined()) {
            return new AssertionFailedError(
                    message,
                    compared.getExpected().getStringRepresentation(),
                    compared.getActual().getStringRepresentation());
        }
        return failure instanceof AssertionError
                ? new AssertionError(message)
                : new ReportableFailure(failure.toString());
    }

    private static boolean refersToRun(@Nullable Throwable failure, Set<Throwable> visited) {
        if (failure == null || !visited.add(failure)) {
            return false;
        }
        if (failure.getClass().getClassLoader() instanceof ApplicationLoader
                || (failure instanceof AssertionFailedError compared
                        && (mayReferToRun(compared.getExpected()) || mayReferToRun(compared.getActual())))) {
            return true;
        }
        for (Throwable suppressed : failure.getSuppressed()) {
            if (refersToRun(suppressed, visited)) {
                return true;
            }
        }
        return refersToRun(failure.getCause(), visited);
    }

    /** A collection of the JDK can contain the application's objects. */
    private static boolean mayReferToRun(@Nullable ValueWrapper value) {
        return value != null && value.getType() != null && value.getType() != String.class;
    }
}
