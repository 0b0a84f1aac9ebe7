package io.clusterjar.integration;

import java.util.Arrays;

/**
 * How the deployment stood when a test failed. Never thrown: it hangs, suppressed, on what the test failed with, and so
 * is shown wherever that one's stack trace is.
 */
public final class DeploymentState extends RuntimeException {
    /** How its message begins. */
    public static final String TITLE = "Redis state at test failure:";

    /** The heading of the state in the messages of the AssertJ assertions, which contain no timeline. */
    public static final String ASSERTION_TITLE = "Redis state at assertion failure:";

    private static final long serialVersionUID = 1L;

    /** With this description. */
    public DeploymentState(String description) {
        super(text(description), null, false, false);
    }

    /** The same for the message of a failed assertion. */
    public static String text(String description) {
        return TITLE + "\n" + description;
    }

    /** Whether a failure tells it already, in its message or as a suppressed one. */
    public static boolean isToldBy(Throwable failure) {
        return String.valueOf(failure.getMessage()).contains(TITLE)
                || Arrays.stream(failure.getSuppressed()).anyMatch(DeploymentState.class::isInstance);
    }
}
