package io.clusterjar;

import io.clusterjar.launch.Launcher;
import io.clusterjar.launch.process.NotAllowedException;
import io.clusterjar.runtime.WorldClosedException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Calls internal code and translates its exceptions to public types. */
final class Behind {
    private Behind() {}

    static void run(Runnable call) {
        ask(() -> {
            call.run();
            return null;
        });
    }

    static <T extends @Nullable Object> T ask(Supplier<T> call) {
        try {
            return call.get();
        } catch (IllegalStateException e) {
            throw named(e);
        }
    }

    /** Translates an internal exception. Frequent calls use this directly to avoid allocating a lambda. */
    static ClusterjarException named(IllegalStateException failure) {
        if (failure instanceof ClusterjarException known) {
            return known;
        }
        if (failure instanceof NotAllowedException refusal) {
            return EngineLimitException.of(refusal);
        }
        String message = String.valueOf(failure.getMessage());
        return failure instanceof WorldClosedException
                ? new DeploymentClosedException(message)
                : new ClusterjarException(message, failure);
    }

    /** Runs an action while all nodes are suspended. */
    static void atSafepoint(Launcher launcher, Runnable action) {
        run(() -> launcher.atSafepoint(action));
    }
}
