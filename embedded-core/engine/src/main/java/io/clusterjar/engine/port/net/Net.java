package io.clusterjar.engine.port.net;

/**
 * A node's network port, which opens and accepts streams. Callbacks run on the node's thread, and never inside a call
 * to this interface.
 */
public interface Net {
    /**
     * Starts connecting and returns immediately. The handler later receives {@link StreamHandler#onOpen} or
     * {@link StreamHandler#onClose}. Data written in the meantime is sent once the stream is open.
     */
    Stream connect(Listener listener, StreamHandler handler);

    /**
     * Starts accepting streams. A node may have several listeners.
     *
     * @throws java.io.UncheckedIOException if the address is in use or is not local
     */
    Binding listen(Listener listener, StreamAcceptor acceptor);

    /**
     * Like {@link #listen}, but on an edge machine, an address that the machine does not have yet is bound as soon as
     * it has.
     */
    default Binding listenWhenAssigned(Listener listener, StreamAcceptor acceptor) {
        return listen(listener, acceptor);
    }

    /**
     * Accepts clients on a Unix domain socket. Both addresses of their streams are {@link Address#isUnixSocket() the
     * socket's path}.
     *
     * @param path the absolute path of the socket file, which is removed when the listener closes
     * @param permissions the mode bits of the file, or 0 to leave them to the umask
     * @throws java.io.UncheckedIOException if the socket cannot be opened
     */
    default Binding listenOnUnixSocket(String path, int permissions, StreamAcceptor acceptor) {
        throw new UnsupportedOperationException("Unix sockets are not supported on this network: " + path);
    }

    /**
     * Configures TLS for new {@link Transport#TLS} streams. Must be called before a TLS listener is opened.
     *
     * @throws IllegalArgumentException if the settings are invalid; the previous settings then stay in effect
     */
    void configureTls(TlsSettings settings);

    /**
     * Attributes connections from the local address {@code host} to this node, so that faults apply to them. Used for a
     * server process, which opens its own sockets.
     */
    default void registerSourceAddress(String host) {
        throw new UnsupportedOperationException("This network cannot assign the source address " + host);
    }

    /** A handle to an open listener. */
    interface Binding {
        /** Returns the bound address, including the chosen port if 0 was requested. */
        Address address();

        /** Stops accepting. Accepted streams stay open. */
        void close();
    }

    /** Creates the handler for an accepted stream. */
    @FunctionalInterface
    interface StreamAcceptor {
        /** Called once for each open stream, before any data is delivered. */
        StreamHandler onAccept(Stream stream);
    }
}
