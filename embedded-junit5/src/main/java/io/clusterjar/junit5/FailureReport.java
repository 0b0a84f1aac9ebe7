package io.clusterjar.junit5;

import io.clusterjar.EngineLimitException;
import io.clusterjar.assertj.StateInMessage;
import io.clusterjar.internal.integration.DeploymentState;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/** Attaches the deployment state to test failures. */
final class FailureReport {
    private FailureReport() {}

    /**
     * Returns {@code failure} with the deployment state. A plain assertion error is copied with an extended message;
     * any other exception gets a suppressed exception. An engine limit aborts the test.
     */
    static Throwable withReport(Throwable failure, ExtensionContext context) {
        if (failure instanceof EngineLimitException limit) {
            return new TestAbortedException(String.valueOf(limit.getMessage()), limit);
        }
        String report = newReport(failure, context);
        return report.isEmpty() ? failure : withReport(failure, report, context);
    }

    /** Attaches the state to a failure that can no longer be replaced. */
    static void attachReport(Throwable failure, ExtensionContext context) {
        String report = newReport(failure, context);
        if (!report.isEmpty()) {
            suppress(failure, report, context);
        }
    }

    /** Returns the report, or an empty string if the test was aborted or the failure already has one. */
    private static String newReport(Throwable failure, ExtensionContext context) {
        if (failure instanceof TestAbortedException || DeploymentState.isIncludedIn(failure)) {
            return "";
        }
        List<DeploymentHolder> running = DeploymentStore.running(context);
        return running.isEmpty() ? "" : describe(running, failure, context);
    }

    static Throwable withReport(Throwable failure, String description, ExtensionContext context) {
        if (failure instanceof AssertionError assertion && isPlain(assertion)) {
            return copyWithReport(assertion, description);
        }
        suppress(failure, description, context);
        return failure;
    }

    private static void suppress(Throwable failure, String description, ExtensionContext context) {
        DeploymentState state = new DeploymentState(description);
        failure.addSuppressed(state);
        if (!DeploymentState.isIncludedIn(failure)) { // Suppression can be disabled.
            context.publishReportEntry("redis", String.valueOf(state.getMessage()));
        }
    }

    /** Subclasses cannot be copied. */
    private static boolean isPlain(AssertionError failure) {
        return failure.getClass() == AssertionFailedError.class || failure.getClass() == AssertionError.class;
    }

    private static AssertionError copyWithReport(AssertionError failure, String description) {
        String first = failure.getMessage() == null ? "" : failure.getMessage() + "\n";
        String message = first + DeploymentState.text(description);
        AssertionError copy = failure instanceof AssertionFailedError compared
                        && compared.isExpectedDefined()
                        && compared.isActualDefined()
                ? new AssertionFailedError(message, compared.getExpected(), compared.getActual(), failure.getCause())
                : failure instanceof AssertionFailedError
                        ? new AssertionFailedError(message, failure.getCause())
                        : new AssertionError(message, failure.getCause());
        copy.setStackTrace(failure.getStackTrace());
        for (Throwable suppressed : failure.getSuppressed()) {
            copy.addSuppressed(suppressed);
        }
        return copy;
    }

    private static String describe(List<DeploymentHolder> running, Throwable failure, ExtensionContext context) {
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < running.size(); i++) {
            DeploymentHolder holder = running.get(i);
            if (running.size() > 1) {
                out.append("--- ").append(holder.request()).append('\n');
            }
            out.append(containsState(failure, running) ? "see the state above\n" : state(holder))
                    .append(TimelineReport.of(holder.deployment().timeline(), i + 1, failure, context));
        }
        return out.toString();
    }

    /** Returns true if the message of an AssertJ assertion already contains the state. */
    @SuppressWarnings("deprecation") // Custom assertions may still use the released heading.
    private static boolean containsState(Throwable failure, List<DeploymentHolder> running) {
        String message = String.valueOf(failure.getMessage());
        return running.size() == 1
                && (message.contains(DeploymentState.ASSERTION_TITLE) || message.contains(StateInMessage.TITLE));
    }

    private static String state(DeploymentHolder holder) {
        try {
            return holder.deployment().describe();
        } catch (RuntimeException e) {
            return holder.request() + ": state unavailable: " + e.getMessage() + "\n";
        }
    }
}
