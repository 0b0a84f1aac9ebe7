package io.clusterjar.edge.internal.outbox;

import java.util.List;

/**
 * The oldest queued events, all of one sender.
 *
 * @param isCurrent whether the sender is this start of the outbox
 * @param events at least one
 * @param lastSender the sender that delivered last, or an empty string
 * @param lastCursor the cursor that the central server confirmed for that sender
 */
record Batch(String sender, boolean isCurrent, List<Event> events, String lastSender, Cursor lastCursor) {
    static final int MAX_EVENTS = 500;
    /** A batch ends with the event that reaches this size. */
    static final int MAX_BYTES = 256 * 1024;

    boolean isFull() {
        return events.size() == MAX_EVENTS
                || events.stream().mapToLong(Event::lengthBytes).sum() >= MAX_BYTES;
    }
}
