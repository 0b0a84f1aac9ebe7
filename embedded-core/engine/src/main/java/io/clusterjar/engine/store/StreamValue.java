package io.clusterjar.engine.store;

import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A stream: entries with increasing IDs, and consumer groups. Entries are stored in nodes of about a hundred, which are
 * the unit of approximate trimming.
 */
public final class StreamValue extends Value {
    /** Hard limit on the size of a node, regardless of the configuration. */
    public static final long MAX_NODE_BYTES = 1L << 30;

    private static final int OBJECT_BYTES = 200;
    private static final int NODE_BYTES = 48;
    /** Heap size of a pending entry and its ID in the maps of its group and consumer. */
    private static final int DELIVERY_BYTES = 136;

    private final StreamNodes nodes = new StreamNodes();
    final TreeMap<byte[], StreamGroup> groups = new TreeMap<>(Bytes::compare);
    /** Pending entries in all groups. */
    private long pending;
    /** The memory that Redis would use for all groups. */
    private long redisGroupBytes;

    private long length;
    private StreamId lastId = StreamId.MIN;
    private StreamId firstId = StreamId.MIN;
    private StreamId maxDeletedId = StreamId.MIN;
    private long entriesAdded;
    /** Null until deduplication is used or configured. */
    private @Nullable StreamProducers producers;

    /** Creates an empty stream. Unlike other collections, a stream may be stored while empty. */
    public StreamValue() {}

    @Override
    public ValueType type() {
        return ValueType.STREAM;
    }

    @Override
    public String encoding() {
        return "stream";
    }

    @Override
    long redisBytes() {
        return RedisSizes.OBJECT + RedisSizes.STREAM + nodes.redisBytes() + redisGroupBytes + producerBytes();
    }

    long producerBytes() {
        return producers == null ? 0 : producers.memoryBytes();
    }

    /** Returns the deduplication state for reading. */
    public StreamProducers producers() {
        return producers == null ? new StreamProducers() : producers;
    }

    public StreamProducers producersForWrite() {
        producers = producers();
        return producers;
    }

    StreamNodes nodes() {
        return nodes;
    }

    /** Estimates the size of all nodes from the first and the last. */
    @Override
    public long memoryBytes() {
        int count = nodes.count();
        long bytes = OBJECT_BYTES;
        if (count > 0) {
            long ends = (long) nodes.get(0).pack().memoryBytes()
                    + nodes.get(count - 1).pack().memoryBytes();
            bytes += count * (NODE_BYTES + ends / 2);
        }
        return bytes + (long) groups.size() * OBJECT_BYTES + pending * DELIVERY_BYTES + producerBytes();
    }

    @Override
    public Value copy() {
        StreamValue copy = new StreamValue();
        for (int i = 0; i < nodes.count(); i++) {
            copy.nodes.add(nodes.get(i).copy());
        }
        groups.forEach((name, group) -> copy.groups.put(name, group.copyTo(copy)));
        copy.length = length;
        copy.lastId = lastId;
        copy.firstId = firstId;
        copy.maxDeletedId = maxDeletedId;
        copy.entriesAdded = entriesAdded;
        copy.producers = producers == null ? null : producers.copy();
        return copy;
    }

    public long length() {
        return length;
    }

    /** Returns the highest ID ever added, even if its entry was deleted. */
    public StreamId lastId() {
        return lastId;
    }

    public void lastId(StreamId id) {
        lastId = id;
    }

    /** Returns the ID of the first entry, or {@code 0-0} if there is none. */
    public StreamId firstId() {
        return firstId;
    }

    /** Returns the highest ID that was deleted individually, not by trimming. */
    public StreamId maxDeletedId() {
        return maxDeletedId;
    }

    public void maxDeletedId(StreamId id) {
        maxDeletedId = id;
    }

    /** Returns the number of entries ever added. */
    public long entriesAdded() {
        return entriesAdded;
    }

    public void entriesAdded(long count) {
        entriesAdded = count;
    }

    /** Sets the metadata that was read from an RDB. */
    public void restore(long length, StreamId lastId, StreamId firstId, StreamId maxDeletedId, long entriesAdded) {
        this.length = length;
        this.lastId = lastId;
        this.firstId = firstId;
        this.maxDeletedId = maxDeletedId;
        this.entriesAdded = entriesAdded;
    }

    public int nodeCount() {
        return nodes.count();
    }

    public StreamId nodeId(int index) {
        return nodes.get(index).id();
    }

    /** Returns the listpack of a node, for reading. */
    public Listpack nodePack(int index) {
        return nodes.get(index).pack();
    }

    /**
     * Validates and appends a node from an RDB.
     *
     * @throws CorruptEncodingException if the node is malformed or its ID is not greater than that of the previous node
     */
    public void addNode(StreamId id, Listpack pack) {
        if (nodes.count() > 0 && !id.isAfter(nodes.get(nodes.count() - 1).id())) {
            throw new CorruptEncodingException("stream node out of order", 0);
        }
        StreamNodeValidator.validate(pack);
        nodes.add(new StreamNode(id, pack));
    }

    /** Returns the sum of the live counts in the node headers. */
    public long countEntries() {
        long count = 0;
        for (int i = 0; i < nodes.count(); i++) {
            count += nodes.get(i).liveCount();
        }
        return count;
    }

    /** Returns the node count of the radix tree that Redis would use. */
    public long radixTreeNodes() {
        return nodes.radixTreeNodes();
    }

    /** Returns a cursor over an inclusive ID range, positioned before its first result. */
    public StreamCursor cursor(StreamId start, StreamId end, boolean reverse) {
        return new StreamCursor(nodes, start, end, reverse);
    }

    /** Returns the ID of the first or last live entry, or null. */
    public @Nullable StreamId edgeId(boolean first) {
        StreamCursor cursor = cursor(StreamId.MIN, StreamId.MAX, !first);
        return cursor.next() ? cursor.id() : null;
    }

    /** Returns the ID of the first stored entry, even if it is deleted, or the maximum ID if there are no nodes. */
    public StreamId firstStoredId() {
        return nodes.count() == 0
                ? StreamId.MAX
                : nodes.get(0).idAt(nodes.get(0).firstEntry());
    }

    public boolean contains(StreamId id) {
        return cursor(id, id, false).next();
    }

    /**
     * Appends an entry with the field-value pairs of {@code args}, starting at {@code from}.
     *
     * @param id must be greater than {@link #lastId()}
     * @param maxBytes the maximum size of a node, or 0 for no limit
     * @param maxEntries the maximum entries per node, or 0 for no limit
     */
    public void append(StreamId id, Args args, int from, long maxBytes, long maxEntries) {
        long bytes = 0;
        for (int arg = from; arg < args.count(); arg++) {
            bytes += args.length(arg);
        }
        StreamNode last = nodes.count() == 0 ? null : nodes.get(nodes.count() - 1);
        if (last == null || isFull(last, bytes, maxBytes, maxEntries)) {
            if (last != null) {
                last.pack().trim();
                nodes.recount(last, 0);
            }
            last = StreamNode.create(id, args, from);
            nodes.add(last);
            long space = RedisSizes.STREAM_NODE_SPACE;
            nodes.recount(last, maxBytes == 0 ? space : Math.min(space, maxBytes));
        }
        last.append(id, args, from);
        nodes.recount(last, last.redisBytes);
        length++;
        entriesAdded++;
        lastId = id;
        if (length == 1) {
            firstId = id;
        }
    }

    private static boolean isFull(StreamNode node, long bytes, long maxBytes, long maxEntries) {
        long limit = maxBytes == 0 ? MAX_NODE_BYTES : Math.min(maxBytes, MAX_NODE_BYTES);
        return node.pack().lengthBytes() + bytes >= limit
                || (maxEntries > 0 && node.liveCount() + node.deletedCount() >= maxEntries);
    }

    /** Deletes an entry. Returns true if it existed. */
    public boolean delete(StreamId id) {
        int index = nodes.floor(id);
        if (index < 0) {
            return false;
        }
        StreamNode node = nodes.get(index);
        int at = node.firstEntry();
        while (at != Listpack.NONE && node.idAt(at).isBefore(id)) {
            at = node.nextEntry(at);
        }
        if (at == Listpack.NONE || node.isDeleted(at) || !node.idAt(at).equals(id)) {
            return false;
        }
        if (node.liveCount() == 1) {
            nodes.remove(index);
        } else {
            node.markDeleted(at);
            node.countDeleted(1);
        }
        length--;
        if (id.isAfter(maxDeletedId)) {
            maxDeletedId = id;
        }
        if (length == 0 || id.equals(firstId)) {
            updateFirstId();
        }
        return true;
    }

    private void updateFirstId() {
        StreamId first = length == 0 ? null : edgeId(true);
        firstId = first == null ? StreamId.MIN : first;
    }

    /**
     * Deletes the oldest entries until {@code maxLength} remain, and returns the number deleted.
     *
     * @param approximate true to delete whole nodes only
     * @param limit the maximum entries to delete, or 0 for no limit
     */
    public long trimToLength(long maxLength, boolean approximate, long limit) {
        long before = length;
        boolean within = true;
        while (within && nodes.count() > 0 && length > maxLength) {
            StreamNode node = nodes.get(0);
            long live = node.liveCount();
            within = limit == 0 || before - length + live <= limit;
            if (within && length - live >= maxLength) {
                nodes.remove(0);
                length -= live;
            } else if (within) {
                within = false;
                if (!approximate) {
                    trimNode(node, StreamId.MAX, length - maxLength);
                }
            }
        }
        return finishTrim(before);
    }

    /**
     * Deletes the entries with IDs below {@code minId}, and returns the number deleted.
     *
     * @param approximate true to delete whole nodes only
     * @param limit the maximum entries to delete, or 0 for no limit
     */
    public long trimToId(StreamId minId, boolean approximate, long limit) {
        long before = length;
        boolean within = true;
        while (within && nodes.count() > 0) {
            StreamNode node = nodes.get(0);
            long live = node.liveCount();
            within = limit == 0 || before - length + live <= limit;
            if (within && node.lastId().isBefore(minId)) {
                nodes.remove(0);
                length -= live;
            } else if (within) {
                within = false;
                if (!approximate) {
                    trimNode(node, minId, Long.MAX_VALUE);
                }
            }
        }
        return finishTrim(before);
    }

    /** Flags up to {@code max} entries of a node that are before {@code minId} as deleted. */
    private void trimNode(StreamNode node, StreamId minId, long max) {
        long marked = 0;
        int at = node.firstEntry();
        while (at != Listpack.NONE && marked < max && node.idAt(at).isBefore(minId)) {
            if (!node.isDeleted(at)) {
                node.markDeleted(at);
                marked++;
            }
            at = node.nextEntry(at);
        }
        countTrimmed(node, marked);
    }

    void countTrimmed(StreamNode node, long marked) {
        node.countDeleted(marked);
        length -= marked;
    }

    long finishTrim(long before) {
        if (length == 0 || length != before) {
            updateFirstId();
        }
        return before - length;
    }

    /** Returns an unmodifiable map of the groups, sorted by name. */
    public NavigableMap<byte[], StreamGroup> groups() {
        return Collections.unmodifiableNavigableMap(groups);
    }

    public @Nullable StreamGroup group(byte[] name) {
        return groups.get(name);
    }

    /** Adds a group. The name must be unused. */
    public StreamGroup addGroup(byte[] name, StreamId lastId, long entriesRead) {
        StreamGroup group = new StreamGroup(this, lastId, entriesRead);
        groups.put(name, group);
        return group;
    }

    /** Removes a group. Returns true if it existed. */
    public boolean removeGroup(byte[] name) {
        StreamGroup group = groups.remove(name);
        pending -= group == null ? 0 : group.pending().size();
        redisGroupBytes -= group == null ? 0 : group.redisBytes();
        return group != null;
    }

    /** Records that the Redis size of a group has changed. */
    void onGroupResized(long deltaBytes) {
        redisGroupBytes += deltaBytes;
    }

    /** Records a change in the number of pending entries of a group. */
    void onPendingChanged(int delta) {
        pending += delta;
    }

    /** Advances a group's last delivered ID to {@code id} and updates its read counter. */
    public void advance(StreamGroup group, StreamId id) {
        if (group.entriesRead() != StreamGroup.UNKNOWN && !hasTombstonesFrom(group.lastId())) {
            group.entriesRead(group.entriesRead() + 1);
        } else if (entriesAdded != 0) {
            group.entriesRead(estimateEntriesUpTo(id));
        }
        group.lastId(id);
    }

    /** Returns the number of entries not yet delivered to a group, or empty if that would require counting. */
    public OptionalLong lag(StreamGroup group) {
        if (length == 0) {
            return OptionalLong.of(0);
        } else if (group.lastId().isBefore(firstId) && maxDeletedId.isBefore(firstId)) {
            return OptionalLong.of(length);
        }
        return StreamLag.fromCounter(this, group);
    }

    /** Returns true if an entry from {@code start} on may have been deleted. */
    boolean hasTombstonesFrom(StreamId start) {
        return length != 0 && !maxDeletedId.isZero() && !start.isAfter(maxDeletedId);
    }

    /**
     * Returns the number of entries ever added up to {@code id}, or {@link StreamGroup#UNKNOWN}. The number is known at
     * the last ID, and up to the first ID if no later entry was deleted.
     */
    public long estimateEntriesUpTo(StreamId id) {
        if (entriesAdded == 0) {
            return 0;
        }
        int toLast = id.compareTo(lastId);
        if (toLast == 0 || (length == 0 && toLast < 0)) {
            return entriesAdded;
        }
        if (toLast > 0) {
            return StreamGroup.UNKNOWN;
        }
        if (maxDeletedId.isZero() || maxDeletedId.isBefore(firstId)) {
            int toFirst = id.compareTo(firstId);
            if (toFirst < 0) {
                return entriesAdded - length;
            }
            if (toFirst == 0) {
                return entriesAdded - length + 1;
            }
        }
        return StreamGroup.UNKNOWN;
    }
}
