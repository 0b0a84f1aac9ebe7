package io.clusterjar.engine.port.net;

/** One end of an ordered, reliable byte stream with TCP semantics. Confined to the node's thread. */
public interface Stream {
    /** Queues bytes for sending. The caller may reuse the array afterwards. Does nothing if the stream is closed. */
    void write(byte[] bytes, int offset, int length);

    /** Like {@link #write}, but takes ownership of the array to avoid a copy. */
    default void writeOwned(byte[] bytes, int length) {
        write(bytes, 0, length);
    }

    /** Releases unused write buffers of an idle stream. */
    default void shrink() {}

    /** Returns the number of bytes written but not yet sent. */
    long queuedBytes();

    /**
     * Returns a counter of the bytes that are written from now on and do not reach the peer, or have not yet. It stays
     * valid after the stream has closed. A stream that delivers immediately counts nothing.
     */
    default UndeliveredBytes undeliveredBytes() {
        return UndeliveredBytes.NONE;
    }

    /** Returns how long the data that the handler is receiving was delayed by a fault, or 0 if that is unknown. */
    default long inputDelayNs() {
        return 0;
    }

    /** Returns true if a fault is known to delay the data that is written now. */
    default boolean delaysOutput() {
        return false;
    }

    /**
     * Returns the time since the peer closed the stream, 0 if that time is unknown, or -1 if the stream is open. The
     * handler may not have been notified yet, so this is for recording only.
     */
    default long sincePeerClosedNs() {
        return -1;
    }

    /** Returns the TLS error that has ended the stream, or an empty string. */
    default String tlsFailure() {
        return "";
    }

    /** Sends the queued data, then closes, or cancels a pending connect. The handler receives no further callbacks. */
    void close();

    /**
     * Closes like {@code close(2)}: data already in the kernel is delivered, followed by end of stream, and queued data
     * is lost. The peer sees a reset only if received data was unread. The handler receives no further callbacks.
     */
    void closeNow();

    /** Discards queued data and resets the connection. The handler receives no further callbacks. */
    void reset();

    /** Returns true if the stream accepts writes. */
    boolean isOpen();

    Address local();

    Address remote();

    /** Returns the peer's endpoint name, such as that of a client view or a node. */
    String peerEndpoint();

    /**
     * Returns true if the deployment opened this accepted stream for one of its own operations. The mark is passed in
     * memory, so a stream from a socket never has it.
     */
    default boolean isAdministrative() {
        return false;
    }

    /** Returns true if the peer is behind a real socket, and thus does not follow the deployment's clock. */
    default boolean isExternal() {
        return false;
    }

    StreamPlane plane();

    /**
     * Enables or disables reading, which is initially enabled. Data in flight still arrives; the rest backs up at the
     * peer.
     */
    default void setReadEnabled(boolean enabled) {}

    /**
     * Configures TCP keepalive. If the peer does not respond, the stream ends with {@link CloseCause#TIMED_OUT}.
     *
     * @param idleMs idle time before the first probe, or 0 to disable keepalive
     * @param probes unanswered probes after which the stream ends
     */
    default void keepAlive(long idleMs, long intervalMs, int probes) {}

    /**
     * Configures keepalive like Redis' {@code anetKeepAlive}: three probes, {@code seconds / 3} apart.
     *
     * @param seconds idle time before the first probe, or 0 for the Linux default of two hours
     */
    default void keepAlive(int seconds) {
        if (seconds == 0) {
            keepAlive(7_200_000, 75_000, 9);
        } else {
            keepAlive(seconds * 1000L, Math.max(1, seconds / 3) * 1000L, 3);
        }
    }

    /**
     * Returns the address at which the peer reaches {@code node}. It differs only for a client that uses a client view.
     */
    default Address translate(Address node) {
        return node;
    }

    /** Reverses {@link #translate}. */
    default Address translateBack(Address mapped) {
        return mapped;
    }
}
