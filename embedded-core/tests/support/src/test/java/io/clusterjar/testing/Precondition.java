package io.clusterjar.testing;

import org.junit.jupiter.api.Assumptions;

/** A condition that CI must meet, and that another machine may not. For programs, see {@link OptionalProgram}. */
public final class Precondition {
    static final boolean REQUIRED = "required".equals(System.getenv("CLUSTERJAR_TEST_SERVERS"));

    private Precondition() {}

    /** Skips the calling test unless the condition is met. With {@code CLUSTERJAR_TEST_SERVERS=required}, fails it. */
    public static void require(boolean isMet, String reason) {
        if (!isMet && REQUIRED) {
            throw new AssertionError(reason + ", but CLUSTERJAR_TEST_SERVERS=required");
        }
        Assumptions.assumeTrue(isMet, reason);
    }
}
