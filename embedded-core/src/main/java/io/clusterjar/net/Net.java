package io.clusterjar.net;

/**
 * A node's network port: it opens streams and accepts them. Everything is called back on the node's own thread,
 * never from inside a call of this interface.
 */
public interface Net {
    /**
     * Opens a stream to {@code door}. Returns at once; the handler hears {@link StreamHandler#onOpen} or
     * {@link StreamHandler#onClose}. Bytes written before it is open are sent once it is.
     */
    Stream connect(Door door, StreamHandler handler);

    /**
     * Accepts streams that others open to {@code door}. A node may have several.
     *
     * @throws java.io.UncheckedIOException when the address is taken, or is none of this machine; the message names it
     */
    Listener listen(Door door, StreamAcceptor acceptor);

    /**
     * Accepts clients on a Unix domain socket. Both addresses of their streams are {@link Address#isUnixSocket() the
     * socket's path}.
     *
     * @param path the absolute path of the socket file, which is removed when the listener closes
     * @param permissions the mode bits of the file, or 0 to leave them to the umask
     * @throws java.io.UncheckedIOException if the socket cannot be opened
     */
    default Listener listenOnUnixSocket(String path, int permissions, StreamAcceptor acceptor) {
        throw new UnsupportedOperationException("Unix sockets are not supported on this network: " + path);
    }

    /**
     * Says how streams are secured from now on that go by {@link Transport#TLS}; those that are open stay as they are.
     * A door for TLS wants this to be said first.
     *
     * @throws IllegalArgumentException when that cannot be, such as with a file that holds no certificate; the message
     *     says why, and all is as it was
     */
    void secure(TlsSettings settings);

    /**
     * Says that whoever connects from {@code host}, an address of this machine, stands where this node does: a process
     * that speaks for it, and opens streams without this interface. To the doors of other nodes they come as this node's
     * own would, and faults concern them alike.
     */
    default void speakFrom(String host) {
        throw new UnsupportedOperationException("This network cannot assign the source address " + host);
    }

    /** An open door. */
    interface Listener {
        /** The address with the port that was chosen when 0 was asked for. */
        Address address();

        /** Accepts no more; streams already accepted live on. */
        void close();
    }

    /** Decides who handles a stream that another side opened. */
    @FunctionalInterface
    interface StreamAcceptor {
        /** Called once per stream, before any of its bytes. The stream is open. */
        StreamHandler onAccept(Stream stream);
    }
}
