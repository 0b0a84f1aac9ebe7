package io.clusterjar.store;

import io.clusterjar.base.Bytes;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A group of consumers that share the entries of a stream: each entry goes to one of them, and is pending until that
 * one acknowledges it. Changed by the node's own thread.
 */
public final class StreamGroup {
    /** The number of entries read when it is not known. */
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
        stream.groupResized(deltaBytes);
    }

    /** The id of the entry that was delivered last. */
    public StreamId lastId() {
        return lastId;
    }

    /** Sets what was delivered last. */
    public void lastId(StreamId id) {
        lastId = id;
    }

    /** How many entries of the stream lie behind {@link #lastId()}, or {@link #UNKNOWN}. */
    public long entriesRead() {
        return entriesRead;
    }

    /** Sets how many entries of the stream were read, or {@link #UNKNOWN}. */
    public void entriesRead(long count) {
        entriesRead = count;
    }

    // ---- consumers

    /** All consumers in the order of their names' bytes. */
    public Collection<StreamConsumer> consumers() {
        return consumers.values();
    }

    /** The consumer of that name, or null. */
    public @Nullable StreamConsumer consumer(byte[] name) {
        return consumers.get(name);
    }

    /** Adds a consumer, whose name is not taken. */
    public StreamConsumer addConsumer(byte[] name, long seenAtMs, long activeAtMs) {
        StreamConsumer added = new StreamConsumer(name, seenAtMs, activeAtMs);
        consumers.put(name, added);
        resize(redisBytes(added));
        return added;
    }

    /** Removes a consumer with all that it did not acknowledge. */
    public void remove(StreamConsumer consumer) {
        int before = pending.size();
        pending.keySet().removeAll(consumer.pending().keySet());
        stream.pendingChanged(pending.size() - before);
        consumers.remove(consumer.name());
        resize(-redisBytes(consumer));
        consumer.pending().keySet().forEach(id -> resize(-RedisSizes.delivery(id)));
    }

    // ---- what is pending

    /** The entries that are not acknowledged, by id. Changed through the methods here only. */
    public NavigableMap<StreamId, StreamDelivery> pending() {
        return pending;
    }

    /** Says that an entry, which is not pending, is delivered. */
    public StreamDelivery deliver(StreamId id, StreamConsumer to, long atMs, long times) {
        StreamDelivery delivery = new StreamDelivery(to, atMs, times);
        pending.put(id, delivery);
        to.pending().put(id, delivery);
        stream.pendingChanged(1);
        resize(RedisSizes.delivery(id));
        return delivery;
    }

    /** Gives a pending entry to a consumer, who may have it already. */
    public void give(StreamId id, StreamDelivery delivery, StreamConsumer to) {
        if (delivery.consumer() != to) {
            delivery.consumer().pending().remove(id);
            delivery.consumer(to);
            to.pending().put(id, delivery);
        }
    }

    /** Forgets that an entry is pending; whether it was. */
    public boolean acknowledge(StreamId id) {
        StreamDelivery delivery = pending.remove(id);
        if (delivery == null) {
            return false;
        }
        delivery.consumer().pending().remove(id);
        stream.pendingChanged(-1);
        resize(-RedisSizes.delivery(id));
        return true;
    }

    /** The same in {@code other}, which is a copy of the stream. */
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
