package io.clusterjar.engine.store;

/** An entry of a pending entries list (PEL): delivered but not yet acknowledged. Modified by the node's thread only. */
public final class StreamDelivery {
    private StreamConsumer consumer;
    private long deliveredAtMs;
    private long count;

    StreamDelivery(StreamConsumer consumer, long deliveredAtMs, long count) {
        this.consumer = consumer;
        this.deliveredAtMs = deliveredAtMs;
        this.count = count;
    }

    public StreamConsumer consumer() {
        return consumer;
    }

    void consumer(StreamConsumer consumer) {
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

    public void setDelivered(long atMs, long deliveryCount) {
        deliveredAtMs = atMs;
        count = deliveryCount;
    }
}
