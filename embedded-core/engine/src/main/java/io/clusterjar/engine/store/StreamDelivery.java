package io.clusterjar.engine.store;

import io.clusterjar.engine.util.Bytes;
import org.jspecify.annotations.Nullable;

/** An entry of a pending entries list (PEL): delivered but not yet acknowledged. Modified by the node's thread only. */
public final class StreamDelivery {
    private @Nullable StreamConsumer consumer;
    /** Orders the deliveries of a group that have the same time. */
    private long sequence;

    private long deliveredAtMs;
    private long count;

    StreamDelivery(@Nullable StreamConsumer consumer, long deliveredAtMs, long count, long sequence) {
        this.sequence = sequence;
        this.consumer = consumer;
        this.deliveredAtMs = deliveredAtMs;
        this.count = count;
    }

    /** Orders released entries first, then the least recently delivered. */
    static int compareForClaim(StreamDelivery a, StreamDelivery b) {
        int order = Boolean.compare(a.consumer != null, b.consumer != null);
        order = order != 0 ? order : Long.compare(a.deliveredAtMs, b.deliveredAtMs);
        return order != 0 ? order : Long.compare(a.sequence, b.sequence);
    }

    /** Returns the owner's name, which is empty for a released entry. */
    public byte[] consumerName() {
        return consumer == null ? Bytes.EMPTY : consumer.name();
    }

    long sequence() {
        return sequence;
    }

    /** Returns the owner, or null if {@code XNACK} has released the entry. */
    public @Nullable StreamConsumer consumer() {
        return consumer;
    }

    void consumer(@Nullable StreamConsumer consumer) {
        this.consumer = consumer;
    }

    /** Returns the time of the last delivery, in Unix milliseconds. */
    public long deliveredAtMs() {
        return deliveredAtMs;
    }

    /** Returns the delivery count. */
    public long count() {
        return count;
    }

    void setDelivered(long atMs, long deliveryCount, long newSequence) {
        sequence = newSequence;
        deliveredAtMs = atMs;
        count = deliveryCount;
    }
}
