package io.clusterjar.engine.store;

import io.clusterjar.engine.util.Bytes;
import java.util.Collection;
import java.util.List;
import java.util.Map;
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
    private long nextSequence;
    private int releasedCount;
    /** A second index of the PEL, built when {@code XREADGROUP CLAIM} first needs it. */
    private @Nullable TreeMap<StreamDelivery, StreamId> claimOrder;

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
        if (claimOrder != null) {
            consumer.pending().values().forEach(claimOrder::remove);
        }
        consumers.remove(consumer.name());
        resize(-redisBytes(consumer));
        consumer.pending().keySet().forEach(id -> resize(-RedisSizes.delivery(id)));
    }

    /** Returns the group's pending entries list (PEL). Modify it only through this class. */
    public NavigableMap<StreamId, StreamDelivery> pending() {
        return pending;
    }

    /** Records the delivery of an entry that is not pending. A null consumer adds it as released. */
    public StreamDelivery deliver(StreamId id, @Nullable StreamConsumer to, long atMs, long deliveryCount) {
        return add(id, new StreamDelivery(to, atMs, deliveryCount, nextSequence++));
    }

    private StreamDelivery add(StreamId id, StreamDelivery delivery) {
        pending.put(id, delivery);
        link(id, delivery);
        stream.onPendingChanged(1);
        resize(RedisSizes.delivery(id));
        return delivery;
    }

    /** Records a new delivery of a pending entry. A null consumer releases it. */
    public void redeliver(
            StreamId id, StreamDelivery delivery, @Nullable StreamConsumer to, long atMs, long deliveryCount) {
        boolean moved = delivery.consumer() != to;
        if (moved) {
            unlink(id, delivery);
        } else if (claimOrder != null) {
            claimOrder.remove(delivery); // The caller may be iterating the consumer's list.
        }
        delivery.consumer(to);
        delivery.setDelivered(atMs, deliveryCount, nextSequence++);
        if (moved) {
            link(id, delivery);
        } else if (claimOrder != null) {
            claimOrder.put(delivery, id);
        }
    }

    private void link(StreamId id, StreamDelivery delivery) {
        StreamConsumer owner = delivery.consumer();
        if (owner == null) {
            releasedCount++;
        } else {
            owner.pending().put(id, delivery);
        }
        if (claimOrder != null) {
            claimOrder.put(delivery, id);
        }
    }

    private void unlink(StreamId id, StreamDelivery delivery) {
        StreamConsumer owner = delivery.consumer();
        if (owner == null) {
            releasedCount--;
        } else {
            owner.pending().remove(id);
        }
        if (claimOrder != null) {
            claimOrder.remove(delivery);
        }
    }

    /** Removes an entry from the PEL. Returns true if it was pending. */
    public boolean acknowledge(StreamId id) {
        StreamDelivery delivery = pending.remove(id);
        if (delivery == null) {
            return false;
        }
        unlink(id, delivery);
        stream.onPendingChanged(-1);
        resize(-RedisSizes.delivery(id));
        return true;
    }

    /** Returns the number of pending entries without a consumer. */
    public int releasedCount() {
        return releasedCount;
    }

    /** Returns the pending entries without a consumer, in the order of their release. */
    List<Map.Entry<StreamId, StreamDelivery>> released() {
        return releasedCount == 0
                ? List.of()
                : pending.entrySet().stream()
                        .filter(entry -> entry.getValue().consumer() == null)
                        .sorted(Map.Entry.comparingByValue(StreamDelivery::compareForClaim))
                        .toList();
    }

    /** Returns the PEL for reading: released entries first, then the least recently delivered. */
    public NavigableMap<StreamDelivery, StreamId> claimOrder() {
        if (claimOrder == null) {
            TreeMap<StreamDelivery, StreamId> index = new TreeMap<>(StreamDelivery::compareForClaim);
            pending.forEach((id, delivery) -> index.put(delivery, id));
            claimOrder = index;
        }
        return claimOrder;
    }

    /** Returns a copy of this group that belongs to {@code other}, a copy of the stream. */
    StreamGroup copyTo(StreamValue other) {
        StreamGroup copy = new StreamGroup(other, lastId, entriesRead);
        for (StreamConsumer consumer : consumers.values()) {
            copy.addConsumer(consumer.name(), consumer.seenAtMs(), consumer.activeAtMs());
        }
        pending.forEach((id, delivery) -> {
            StreamConsumer to = delivery.consumer() == null ? null : copy.consumer(delivery.consumerName());
            copy.add(id, new StreamDelivery(to, delivery.deliveredAtMs(), delivery.count(), delivery.sequence()));
        });
        copy.nextSequence = nextSequence;
        return copy;
    }
}
