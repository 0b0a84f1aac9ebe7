package io.clusterjar.control.session;

/** The state that one area of the API keeps for a {@link Session}. Implementations must be thread-safe. */
public interface SessionState {
    /** Runs before the API resets the deployment. Stops background work. */
    default void beforeReset() {}

    /** Runs after the API has reset the deployment. */
    default void afterReset() {}

    /** Releases threads and other resources. The deployment may already be closed. */
    default void close() {}
}
