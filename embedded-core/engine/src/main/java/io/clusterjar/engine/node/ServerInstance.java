package io.clusterjar.engine.node;

import io.clusterjar.engine.client.InProcessStream;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.net.Address;

/**
 * One running server of a deployment: a Redis node, sentinel or proxy. It is a state machine without threads and
 * listens from construction. Its host calls {@link #endIteration} after each batch of callbacks. Use it only on its own
 * thread or at a safepoint.
 */
public interface ServerInstance {
    /** Returns the client address. */
    Address address();

    /**
     * Loads persisted data for a few milliseconds. Between calls, clients get {@code LOADING}.
     *
     * @return true when loading is complete
     * @throws RuntimeException if the data is corrupt; the server must not be started
     */
    default boolean load() {
        return true;
    }

    /** Returns how long to wait before calling {@link #load} again. It is 0 unless {@code key-load-delay} applies. */
    default long loadDelayMs() {
        return 0;
    }

    /** Finishes loading and starts normal operation. */
    void start();

    /** Ends an event-loop iteration and sends the pending output. */
    void endIteration();

    /** Saves data for a clean shutdown, as on SIGTERM. The disk is still available. */
    void prepareShutdown();

    /**
     * Performs the last step of a clean shutdown, which makes the next start fast. The data is not accessed afterwards.
     */
    default void finishShutdown() {}

    /** Sends pending replies and closes all connections. */
    void close();

    /**
     * Stops listening on ports that {@code CONFIG SET} has assigned, because another server may need one of them back.
     * {@link #reset} must follow.
     */
    default void releaseMovedPorts() {}

    /**
     * Resets all state except the server's identity and client connections, and restores the {@code initial}
     * configuration. {@link #start} may follow.
     */
    void reset(ServerConfig initial);

    /**
     * Returns true if the server can continue after running out of memory in an in-process call. It cannot if a value
     * may be partly modified.
     */
    default boolean canRecoverFrom(OutOfMemoryError error) {
        return true;
    }

    /** Called when the server is paused, as by SIGSTOP, or resumed. */
    default void setPaused(boolean paused) {}

    /** Releases resources outside the runtime, such as a process, however the server ended. No other call follows. */
    default void onTerminated() {}

    /** Opens an in-process client connection. */
    InProcessStream connectLocally();
}
