package io.clusterjar.simulation.client;

import io.clusterjar.ClusterjarException;

/**
 * Thrown when a command was sent, but the connection was lost or the timeout expired before a reply arrived. The
 * command may have been executed, or may still be. A retry can execute it twice.
 *
 * @since 0.1.0
 */
public final class UnknownOutcomeException extends ClusterjarException {
    private static final long serialVersionUID = 1;

    UnknownOutcomeException(String message) {
        super(message);
    }
}
