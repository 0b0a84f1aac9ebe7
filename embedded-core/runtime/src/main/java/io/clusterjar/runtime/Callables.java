package io.clusterjar.runtime;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Helpers that run tasks and propagate their failures. Checked exceptions are wrapped in {@code CompletionException}.
 */
final class Callables {
    private Callables() {}

    static <T extends @Nullable Object> T call(Callable<T> action) {
        try {
            return action.call();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new CompletionException(e);
        }
    }

    /**
     * Runs a task and returns its failure, or null. Also catches the undeclared checked exceptions of other JVM
     * languages.
     */
    static @Nullable Throwable thrownBy(Runnable task) {
        try {
            task.run();
            return null;
        } catch (Throwable e) {
            return e;
        }
    }

    static void rethrow(@Nullable Throwable failure) {
        if (failure instanceof Error) {
            throw (Error) failure;
        }
        if (failure instanceof RuntimeException) {
            throw (RuntimeException) failure;
        }
        if (failure != null) {
            throw new CompletionException(failure);
        }
    }
}
