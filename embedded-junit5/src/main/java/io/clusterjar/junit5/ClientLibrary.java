package io.clusterjar.junit5;

import io.clusterjar.frameworks.recovery.RecoverableClient;

/**
 * Creates the clients of one library. An implementation is loaded only when a test needs it, so the library is
 * optional.
 */
interface ClientLibrary {
    Client create(ClientRequest request);

    /**
     * A client and its cleanup action.
     *
     * @param value the injected object
     * @param cleanup closes the client and its resources
     * @param recovery reconnects the client after a reset, if it outlives a test
     */
    record Client(Object value, AutoCloseable cleanup, RecoverableClient recovery) {}
}
