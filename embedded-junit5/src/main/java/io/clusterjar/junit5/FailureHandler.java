package io.clusterjar.junit5;

import io.clusterjar.EngineLimitException;
import io.clusterjar.frameworks.FailedTest;
import io.clusterjar.frameworks.FailedTest.Subject;
import io.clusterjar.junit5.internal.FailedTests;
import io.clusterjar.junit5.internal.FailureReports;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/** Adds the failure report to the failures of JUnit tests. */
final class FailureHandler {
    private FailureHandler() {}

    /**
     * Returns {@code failure} with the report. A plain assertion error is copied with an extended message. An engine
     * limit aborts the test.
     */
    static Throwable withReport(Throwable failure, ExtensionContext context) {
        if (failure instanceof EngineLimitException limit) {
            return new TestAbortedException(String.valueOf(limit.getMessage()), limit);
        }
        List<Subject> subjects = subjects(failure, context);
        return subjects.isEmpty()
                ? failure
                : FailureReports.withReport(failure, FailedTests.of(context), subjects, context);
    }

    /** Attaches the report to a failure that can no longer be replaced. */
    static void attachReport(Throwable failure, ExtensionContext context) {
        List<Subject> subjects = subjects(failure, context);
        if (!subjects.isEmpty()) {
            FailureReports.attach(failure, FailedTests.of(context), subjects, context);
        }
    }

    /** Returns the running deployments, or none if the failure needs no report. */
    private static List<Subject> subjects(Throwable failure, ExtensionContext context) {
        if (!FailedTest.needsReport(failure)) {
            return List.of();
        }
        return DeploymentStore.running(context).stream()
                .map(holder ->
                        new Subject(holder.request().toString(), holder.deployment(), notes(holder, failure, context)))
                .toList();
    }

    private static List<String> notes(DeploymentHolder holder, Throwable failure, ExtensionContext context) {
        List<String> notes = new ArrayList<>();
        FailedTests.testContext(context).ifPresent(test -> notes.addAll(SpringCheck.notes(test, failure)));
        context.getTestClass().map(holder.removedSetUp()::reportLines).ifPresent(notes::addAll);
        return notes;
    }
}
