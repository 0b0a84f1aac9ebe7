package io.clusterjar.frameworks;

import java.util.Arrays;

/**
 * The state of a deployment at a test failure. Never thrown: it is attached to the failure as a suppressed exception,
 * so that it appears in the stack trace.
 */
public final class DeploymentState extends RuntimeException {
    public static final String TITLE = "Redis state at test failure:";

    private static final long serialVersionUID = 1L;

    private volatile String text;

    /** @param text a report, or the state from an assertion's message, which a later report replaces */
    public DeploymentState(String text) {
        super(null, null, false, false);
        this.text = text;
    }

    @Override
    public String getMessage() {
        return text;
    }

    /** Adds the report to the failure as a suppressed exception. */
    static void attach(Throwable failure, String report) {
        for (Throwable suppressed : failure.getSuppressed()) {
            if (suppressed instanceof DeploymentState state) {
                state.text = report;
                return;
            }
        }
        failure.addSuppressed(new DeploymentState(report));
    }

    /** Returns true if the failure already includes the report, in its message or as a suppressed exception. */
    public static boolean isIncludedIn(Throwable failure) {
        return String.valueOf(failure.getMessage()).contains(TITLE)
                || Arrays.stream(failure.getSuppressed())
                        .anyMatch(suppressed ->
                                suppressed instanceof DeploymentState state && state.text.startsWith(TITLE));
    }
}
