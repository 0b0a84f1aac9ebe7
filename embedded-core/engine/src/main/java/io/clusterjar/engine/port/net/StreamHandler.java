package io.clusterjar.engine.port.net;

/** Receives the events of a stream on the node's thread. */
public interface StreamHandler {
    /** Returns true if the accepting side should see the stream as {@link Stream#isAdministrative administrative}. */
    default boolean connectsAsAdministrator() {
        return false;
    }

    /** Called when an outgoing stream has connected. Not called for accepted streams. */
    default void onOpen(Stream stream) {}

    /** Called when data arrives. The bytes are valid only during the call. */
    void onData(Stream stream, byte[] bytes, int offset, int length);

    /**
     * Called when the peer of a socket has ended its output, but may still read. Returns true if this handler has more
     * to send, and will then close the stream. Otherwise {@link #onClose} follows.
     */
    default boolean deferClose(Stream stream) {
        return false;
    }

    /** Called when the peer or a fault ends the stream, or when the connect fails. */
    void onClose(Stream stream, CloseCause cause);

    /** Called when data that had backed up behind a slow peer has all been sent. */
    default void onDrained(Stream stream) {}
}
