package io.clusterjar.edge.internal.outbox;

import java.io.IOException;

/** One kind of queued events, and the protocol that delivers them once. Used by the thread of a {@link Forwarder}. */
public interface Delivery {
    enum Result {
        NOTHING_QUEUED,
        SMALL_BATCH,
        FULL_BATCH
    }

    /** Sends the oldest events, and deletes those that the central server has confirmed. */
    Result deliverBatch() throws IOException;

    /** Returns the time after which an empty queue is read again, unless the forwarder is woken. */
    long pollMs();

    /** Returns the number of queued events. Thread-safe, and does not block. */
    long pending();

    /** Returns the number of events that the central server or damaged files have lost. Thread-safe. */
    long lost();
}
