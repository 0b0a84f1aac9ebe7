package io.clusterjar.engine.util;

import org.jspecify.annotations.Nullable;

/** Searches a failure and its causes. No method allocates once it has been called. */
public final class Causes {
    /** Ends the search in a chain that has a cycle. */
    static final int MAX_DEPTH = 32;

    private Causes() {}

    /**
     * Prepares {@code catch} clauses for a full heap. The JVM resolves the type of a clause at its first use, which
     * allocates. A class literal in the same class resolves it earlier, so the work is in evaluating the arguments.
     */
    public static void prepareToCatch(Class<?>... types) {
        assert types.length > 0;
    }

    /** Returns true if a full heap caused the failure. The JDK wraps some of these errors in other types. */
    public static boolean isOutOfMemory(Throwable failure) {
        return find(failure, OutOfMemoryError.class) != null;
    }

    /** Returns the first {@link LinkageError}, or null. */
    public static @Nullable Throwable linkageError(Throwable failure) {
        return find(failure, LinkageError.class);
    }

    private static @Nullable Throwable find(Throwable failure, Class<? extends Throwable> type) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_DEPTH; depth++) {
            if (type.isInstance(cause)) {
                return cause;
            }
            cause = cause.getCause();
        }
        return null;
    }
}
