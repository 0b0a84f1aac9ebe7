package io.clusterjar.edge;

import io.clusterjar.ClusterjarException;

/**
 * Thrown if an {@link Outbox} refuses an event because it has reached its limit, or because the heap is nearly
 * exhausted. The event was not queued, and no queued event was dropped.
 *
 * @since 0.1.0
 */
public final class OutboxFullException extends ClusterjarException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public OutboxFullException(String message) {
        super(message);
    }
}
