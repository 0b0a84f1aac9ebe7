package io.clusterjar.internal;

import io.clusterjar.ClusterjarException;
import io.clusterjar.DeploymentClosedException;
import io.clusterjar.internal.process.ExternalServerException;
import io.clusterjar.runtime.RuntimeClosedException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Calls internal code and translates its exceptions to public types. */
public final class InternalCalls {
    private InternalCalls() {}

    public static void run(Runnable action) {
        try {
            action.run();
        } catch (IllegalStateException e) {
            throw translate(e);
        }
    }

    public static <T extends @Nullable Object> T call(Supplier<T> action) {
        try {
            return action.get();
        } catch (IllegalStateException e) {
            throw translate(e);
        }
    }

    /** Translates an internal exception. Frequent calls use this directly to avoid allocating a lambda. */
    public static ClusterjarException translate(IllegalStateException failure) {
        if (failure instanceof ClusterjarException translated) {
            return translated;
        }
        if (failure instanceof ExternalServerException notAllowed) {
            return EngineLimits.of(notAllowed);
        }
        String message = String.valueOf(failure.getMessage());
        return failure instanceof RuntimeClosedException
                ? new DeploymentClosedException(message)
                : new ClusterjarException(message, failure);
    }
}
