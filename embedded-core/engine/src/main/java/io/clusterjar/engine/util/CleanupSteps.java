package io.clusterjar.engine.util;

import org.jspecify.annotations.Nullable;

/** Runs clean-up steps so that a failure in one does not skip the others. Not thread-safe. */
public final class CleanupSteps {
    private @Nullable Throwable failure;

    /** Runs a step and records any failure. */
    public void run(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error e) {
            if (failure == null) {
                failure = e;
            } else if (failure != e && !(e instanceof OutOfMemoryError)) { // adding a suppressed exception needs memory
                failure.addSuppressed(e);
            }
        }
    }

    /** Rethrows the first failure, if any. */
    public void rethrow() {
        if (failure instanceof Error error) {
            throw error;
        }
        if (failure instanceof RuntimeException exception) {
            throw exception;
        }
    }
}
