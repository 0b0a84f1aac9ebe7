package io.clusterjar.junit5.internal;

import io.clusterjar.frameworks.DeploymentState;
import io.clusterjar.frameworks.FailedTest;
import io.clusterjar.frameworks.FailedTest.Subject;
import io.clusterjar.internal.report.InlineState;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.MultipleFailuresError;

/** Adds the state of deployments to a failure. */
public final class FailureReports {
    private FailureReports() {}

    /** Returns {@code failure} with the report. A plain assertion error is copied with an extended message. */
    public static Throwable withReport(
            Throwable failure, FailedTest test, List<Subject> subjects, ExtensionContext context) {
        if (failure.getClass() == AssertionFailedError.class || failure.getClass() == AssertionError.class) {
            String message = failure.getMessage() == null ? null : InlineState.strip(failure.getMessage());
            String report = test.report(copy(failure, message), subjects);
            return copy(failure, message == null || message.isEmpty() ? report : message + "\n" + report);
        }
        Throwable bare = failure.getClass() == MultipleFailuresError.class
                ? withoutStates((MultipleFailuresError) failure)
                : failure;
        attach(bare, test, subjects, context);
        return bare;
    }

    /** Attaches the report to a failure that cannot be replaced. */
    public static void attach(Throwable failure, FailedTest test, List<Subject> subjects, ExtensionContext context) {
        String report = test.attach(failure, subjects);
        if (!DeploymentState.isIncludedIn(failure)) { // Suppression can be disabled.
            context.publishReportEntry("redis", report);
        }
    }

    /** Removes the state from each failure of an {@code assertAll}, which would otherwise repeat it. */
    private static Throwable withoutStates(MultipleFailuresError all) {
        String message = String.valueOf(all.getMessage());
        int count = message.indexOf(" (" + all.getFailures().size() + " failure");
        List<Throwable> failures =
                all.getFailures().stream().map(InlineState::removeFrom).toList();
        if (count < 0 || failures.equals(all.getFailures())) {
            return all;
        }
        MultipleFailuresError copy = new MultipleFailuresError(message.substring(0, count), failures);
        copy.setStackTrace(all.getStackTrace());
        failures.stream()
                .filter(one -> !List.of(copy.getSuppressed()).contains(one))
                .forEach(copy::addSuppressed);
        return copy;
    }

    private static AssertionError copy(Throwable failure, @Nullable String message) {
        AssertionError copy = switch (failure) {
            case AssertionFailedError compared
            when compared.isExpectedDefined() && compared.isActualDefined() ->
                new AssertionFailedError(message, compared.getExpected(), compared.getActual(), failure.getCause());
            case AssertionFailedError _ -> new AssertionFailedError(message, failure.getCause());
            default -> new AssertionError(message, failure.getCause());
        };
        return InlineState.withTraceOf(failure, copy);
    }
}
