package io.clusterjar.internal.integration;

import java.util.Arrays;

/**
 * The state of a deployment at a test failure. Never thrown: it is attached to the failure as a suppressed exception,
 * so that it appears in the stack trace.
 */
public final class DeploymentState extends RuntimeException {
    public static final String TITLE = "Redis state at test failure:";

    /** The heading of the state in the messages of the AssertJ assertions, which contain no timeline. */
    public static final String ASSERTION_TITLE = "Redis state at assertion failure:";

    private static final long serialVersionUID = 1L;

    public DeploymentState(String description) {
        super(text(description), null, false, false);
    }

    /** Returns the description with its heading, for use in an assertion message. */
    public static String text(String description) {
        return TITLE + "\n" + description;
    }

    /** Returns true if the failure already includes the state, in its message or as a suppressed exception. */
    public static boolean isIncludedIn(Throwable failure) {
        return String.valueOf(failure.getMessage()).contains(TITLE)
                || Arrays.stream(failure.getSuppressed()).anyMatch(DeploymentState.class::isInstance);
    }
}
