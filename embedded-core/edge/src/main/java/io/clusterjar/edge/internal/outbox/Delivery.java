package io.clusterjar.edge.internal.outbox;

import java.io.IOException;

/** One kind of queued events, and the protocol that delivers them once. Used by the thread of a {@link Forwarder}. */
public interface Delivery {
    enum Result {
        NOTHING_QUEUED,
        SMALL_BATCH,
        FULL_BATCH
    }

    /**
     * Sends what the central server has lost and then the oldest queued events, and moves those that it has confirmed
     * to the {@link DeliveredLog}.
     */
    Result deliverBatch() throws IOException;

    /** Returns the time after which an empty queue is read again, unless the forwarder is woken. */
    long pollMs();

    /** Returns the number of queued events. Thread-safe, and does not block. */
    long pending();

    /** Returns the number of events that the central server or damaged files have lost. Thread-safe. */
    long lost();
}
