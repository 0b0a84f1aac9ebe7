package io.clusterjar.runtime.os;

import java.util.List;
import java.util.function.Consumer;

/** The source of the addresses of host names. */
public interface NameService extends AutoCloseable {
    /**
     * Starts a look-up, and returns without waiting for it.
     *
     * @param onAnswer called at most once, on any thread, with the IP addresses, or with none if the look-up failed
     */
    void lookUp(String name, Consumer<List<String>> onAnswer);

    /** Stops the threads of the service, if it has any. */
    @Override
    default void close() {}
}
