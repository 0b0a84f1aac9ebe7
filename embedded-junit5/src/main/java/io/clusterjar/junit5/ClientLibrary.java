package io.clusterjar.junit5;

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
     */
    record Client(Object value, AutoCloseable cleanup) {
        static Client of(AutoCloseable value) {
            return new Client(value, value);
        }
    }
}
