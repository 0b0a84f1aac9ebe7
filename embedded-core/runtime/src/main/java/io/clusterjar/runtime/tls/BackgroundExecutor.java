package io.clusterjar.runtime.tls;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs slow work off the node's thread. */
@FunctionalInterface
public interface BackgroundExecutor {
    /**
     * Starts {@code work} and returns immediately.
     *
     * @param onDone called on the node's loop with the failure or null, unless the node has died
     */
    void run(Runnable work, Consumer<@Nullable Throwable> onDone);
}
