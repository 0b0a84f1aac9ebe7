package io.clusterjar.edge.internal.outbox;

import io.clusterjar.edge.internal.machine.UpstreamSettings;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.util.Bytes;

/**
 * The options of an outbox. Immutable.
 *
 * @param maxBytes the limit of the field names and values of all queued events
 * @param replicas the number of central replicas that must have a batch before it is deleted locally
 * @param fsync whether the central master, and those replicas, must also have fsynced it
 */
public record OutboxSettings(
        UpstreamSettings central, String stream, long maxEvents, long maxBytes, int replicas, boolean fsync) {

    /** Returns the key of the hash that holds the cursors of a stream. It is in the stream's hash slot. */
    public static String cursorsKey(String stream) {
        if (stream.isBlank()) {
            throw new IllegalArgumentException("stream is empty. Name the central stream, such as events:shop-1");
        }
        int open = stream.indexOf('{');
        boolean hasTag = open >= 0 && stream.indexOf('}', open) > open + 1;
        if (!hasTag && stream.indexOf('}') >= 0) {
            throw new IllegalArgumentException("stream=" + stream + " has a } that does not end a hash tag. Remove it");
        }
        return (hasTag ? stream : "{" + stream + "}") + ":outbox";
    }

    int slot() {
        return Slots.slotOf(Bytes.utf8(stream));
    }
}
