package io.clusterjar.engine.store;

import io.clusterjar.engine.util.Bytes;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A consumer group of a stream. Each entry is delivered to one consumer and stays pending until it is acknowledged.
 * Modified by the node's thread only.
 */
public final class StreamGroup {
    /** The value of {@link #entriesRead()} when the count is not known. */
    public static final long UNKNOWN = -1;

    /** The radix tree nodes of a typical group or consumer name. */
    private static final int REDIS_NAME_BYTES = 32;
    /** A group with its two radix trees and its name in the radix tree of the stream. */
    private static final int REDIS_GROUP_BYTES = RedisSizes.STREAM_GROUP + 2 * RedisSizes.RADIX_TREE + REDIS_NAME_BYTES;

    private final StreamValue stream;
    private final TreeMap<StreamId, StreamDelivery> pending = new TreeMap<>();
    private final TreeMap<byte[], StreamConsumer> consumers = new TreeMap<>(Bytes::compare);
    private StreamId lastId;
    private long entriesRead;
    private long redisBytes;

    StreamGroup(StreamValue stream, StreamId lastId, long entriesRead) {
        this.stream = stream;
        this.lastId = lastId;
        this.entriesRead = entriesRead;
        resize(REDIS_GROUP_BYTES);
    }

    /** Returns the memory that Redis would use for this group, its consumers and its pending entries. */
    long redisBytes() {
        return redisBytes;
    }

    private static long redisBytes(StreamConsumer consumer) {
        long name = RedisSizes.text(consumer.name().length) + REDIS_NAME_BYTES;
        return RedisSizes.STREAM_CONSUMER + RedisSizes.RADIX_TREE + name;
    }

    private void resize(long deltaBytes) {
        redisBytes += deltaBytes;
        stream.onGroupResized(deltaBytes);
    }

    /** Returns the last delivered ID. */
    public StreamId lastId() {
        return lastId;
    }

    public void lastId(StreamId id) {
        lastId = id;
    }

    /** Returns the number of entries ever added up to {@link #lastId()}, or {@link #UNKNOWN}. */
    public long entriesRead() {
        return entriesRead;
    }

    public void entriesRead(long count) {
        entriesRead = count;
    }

    /** Returns all consumers, sorted by name. */
    public Collection<StreamConsumer> consumers() {
        return consumers.values();
    }

    public @Nullable StreamConsumer consumer(byte[] name) {
        return consumers.get(name);
    }

    /** Adds a consumer. The name must be unused. */
    public StreamConsumer addConsumer(byte[] name, long seenAtMs, long activeAtMs) {
        StreamConsumer added = new StreamConsumer(name, seenAtMs, activeAtMs);
        consumers.put(name, added);
        resize(redisBytes(added));
        return added;
    }

    /** Removes a consumer and its pending entries. */
    public void remove(StreamConsumer consumer) {
        int before = pending.size();
        pending.keySet().removeAll(consumer.pending().keySet());
        stream.onPendingChanged(pending.size() - before);
        consumers.remove(consumer.name());
        resize(-redisBytes(consumer));
        consumer.pending().keySet().forEach(id -> resize(-RedisSizes.delivery(id)));
    }

    /** Returns the group's pending entries list (PEL). Modify it only through this class. */
    public NavigableMap<StreamId, StreamDelivery> pending() {
        return pending;
    }

    /** Records the delivery of an entry that is not pending. */
    public StreamDelivery deliver(StreamId id, StreamConsumer to, long atMs, long deliveryCount) {
        StreamDelivery delivery = new StreamDelivery(to, atMs, deliveryCount);
        pending.put(id, delivery);
        to.pending().put(id, delivery);
        stream.onPendingChanged(1);
        resize(RedisSizes.delivery(id));
        return delivery;
    }

    /** Assigns a pending entry to a consumer, which may already own it. */
    public void assign(StreamId id, StreamDelivery delivery, StreamConsumer to) {
        if (delivery.consumer() != to) {
            delivery.consumer().pending().remove(id);
            delivery.consumer(to);
            to.pending().put(id, delivery);
        }
    }

    /** Removes an entry from the PEL. Returns true if it was pending. */
    public boolean acknowledge(StreamId id) {
        StreamDelivery delivery = pending.remove(id);
        if (delivery == null) {
            return false;
        }
        delivery.consumer().pending().remove(id);
        stream.onPendingChanged(-1);
        resize(-RedisSizes.delivery(id));
        return true;
    }

    /** Returns a copy of this group that belongs to {@code other}, a copy of the stream. */
    StreamGroup copyTo(StreamValue other) {
        StreamGroup copy = new StreamGroup(other, lastId, entriesRead);
        for (StreamConsumer consumer : consumers.values()) {
            StreamConsumer to = copy.addConsumer(consumer.name(), consumer.seenAtMs(), consumer.activeAtMs());
            consumer.pending()
                    .forEach((id, delivery) -> copy.deliver(id, to, delivery.deliveredAtMs(), delivery.count()));
        }
        return copy;
    }
}
