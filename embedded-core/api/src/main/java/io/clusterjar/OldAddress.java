package io.clusterjar;

/**
 * The behaviour of the address that a node has left. See {@link ServerNode#restartAtNewAddress(OldAddress)}.
 *
 * @since 0.1.0
 */
public enum OldAddress {
    /** Connection attempts are refused at once, as by a host on which nothing listens. */
    REFUSED,
    /**
     * Connection attempts get no answer and time out, as for an IP address that is no longer in use. On Windows, real
     * sockets are refused instead.
     */
    SILENT
}
