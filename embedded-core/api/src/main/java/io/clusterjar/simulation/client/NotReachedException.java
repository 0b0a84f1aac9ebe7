package io.clusterjar.simulation.client;

import io.clusterjar.ClusterjarException;

/**
 * Thrown when a command reached no node within the timeout. The command was not executed, so a retry is safe.
 *
 * @since 0.1.0
 */
public final class NotReachedException extends ClusterjarException {
    private static final long serialVersionUID = 1;

    NotReachedException(String message) {
        super(message);
    }
}
