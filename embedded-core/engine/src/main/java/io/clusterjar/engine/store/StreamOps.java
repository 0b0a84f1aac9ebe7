package io.clusterjar.engine.store;

import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The operations on streams. */
final class StreamOps implements TypeOps<StreamValue> {
    static final StreamOps INSTANCE = new StreamOps();

    private static final int ID_BYTES = 16;
    private static final int RADIX_NODE_BYTES = 4 + 30 * RedisSizes.POINTER;
    /** Maximum IDs sampled to estimate the shape of a radix tree. */
    private static final int MAX_IDS = 512;

    @Override
    public int rdbType(StreamValue stream, RdbDialect dialect) {
        if (dialect.hasStreamProducers()) {
            return RdbType.STREAM_LISTPACKS_5;
        }
        return dialect.hasConsumerActiveTimes() ? RdbType.STREAM_LISTPACKS_3 : RdbType.STREAM_LISTPACKS_2;
    }

    /** Writes the raw nodes, then the counters and consumer groups. */
    @Override
    public void writeRdb(StreamValue stream, RdbDialect dialect, RdbEncoder out) {
        out.length(stream.nodeCount());
        for (int i = 0; i < stream.nodeCount(); i++) {
            StreamId id = stream.nodeId(i);
            out.length(2 * Long.BYTES); // a string that is too short for compression, and too long for an integer
            out.longLe(Long.reverseBytes(id.ms()));
            out.longLe(Long.reverseBytes(id.seq()));
            out.listpack(stream.nodePack(i));
        }
        out.length(stream.nodeCount() == 0 ? 0 : stream.length()); // a wrong length from an RDB outlives the entries
        writeId(out, stream.lastId());
        writeId(out, stream.firstId());
        writeId(out, stream.maxDeletedId());
        out.length(stream.entriesAdded());
        out.length(stream.groups.size());
        if (!stream.groups.isEmpty()) { // the iterator would be garbage for each small stream
            for (Map.Entry<byte[], StreamGroup> entry : stream.groups.entrySet()) {
                out.string(entry.getKey());
                writeGroup(out, entry.getValue(), dialect);
            }
        }
        if (dialect.hasStreamProducers()) {
            stream.producers().writeRdb(out);
        }
    }

    private static void writeId(RdbEncoder out, StreamId id) {
        out.length(id.ms());
        out.length(id.seq());
    }

    private static void writeGroup(RdbEncoder out, StreamGroup group, RdbDialect dialect) {
        boolean withReleased = dialect.hasStreamProducers();
        writeId(out, group.lastId());
        out.length(group.entriesRead());
        out.length(group.pending().size() - (withReleased ? 0 : group.releasedCount()));
        for (Map.Entry<StreamId, StreamDelivery> pending : group.pending().entrySet()) {
            if (!withReleased && pending.getValue().consumer() == null) {
                continue;
            }
            out.raw(pending.getKey().toBytes(), 0, ID_BYTES);
            out.longLe(pending.getValue().deliveredAtMs());
            out.length(pending.getValue().count());
        }
        out.length(group.consumers().size());
        for (StreamConsumer consumer : group.consumers()) {
            out.string(consumer.name());
            out.longLe(consumer.seenAtMs());
            if (dialect.hasConsumerActiveTimes()) {
                out.longLe(consumer.activeAtMs());
            }
            out.length(consumer.pending().size());
            for (StreamId pending : consumer.pending().keySet()) {
                out.raw(pending.toBytes(), 0, ID_BYTES);
            }
        }
        if (withReleased) {
            out.length(group.releasedCount());
            group.released().forEach(released -> out.raw(released.getKey().toBytes(), 0, ID_BYTES));
        }
    }

    @Override
    public boolean losesData(StreamValue stream, RdbDialect dialect) {
        if (!dialect.hasStreamProducers()
                && (!stream.producers().isInitial()
                        || stream.groups().values().stream().anyMatch(group -> group.releasedCount() > 0))) {
            return true;
        }
        return !dialect.hasConsumerActiveTimes() && !stream.groups().isEmpty();
    }

    @Override
    public void rewriteAof(StreamValue stream, byte[] key, CommandSink out) {
        StreamCursor entries = stream.cursor(StreamId.MIN, StreamId.MAX, false);
        while (entries.next()) {
            List<Object> args =
                    new ArrayList<>(List.of("XADD", key, entries.id().text()));
            while (entries.nextField()) {
                args.add(entries.pack().get(entries.field()));
                args.add(entries.pack().get(entries.value()));
            }
            out.command(args.toArray());
        }
        if (stream.countEntries() == 0) { // create the empty stream by adding an entry with MAXLEN 0
            out.command("XADD", key, "MAXLEN", "0", "0-1", "x", "y");
        }
        out.command(
                "XSETID",
                key,
                stream.lastId().text(),
                "ENTRIESADDED",
                stream.entriesAdded(),
                "MAXDELETEDID",
                stream.maxDeletedId().text());
        for (Map.Entry<byte[], StreamGroup> entry : stream.groups().entrySet()) {
            rewriteGroup(key, entry.getKey(), entry.getValue(), out);
        }
        stream.producers().rewriteAof(stream, key, out);
    }

    private static void rewriteGroup(byte[] key, byte[] name, StreamGroup group, CommandSink out) {
        out.command("XGROUP", "CREATE", key, name, group.lastId().text(), "ENTRIESREAD", group.entriesRead());
        for (StreamConsumer consumer : group.consumers()) {
            if (consumer.pending().isEmpty()) {
                out.command("XGROUP", "CREATECONSUMER", key, name, consumer.name());
            }
            for (Map.Entry<StreamId, StreamDelivery> pending :
                    consumer.pending().entrySet()) {
                out.command(
                        "XCLAIM",
                        key,
                        name,
                        consumer.name(),
                        "0",
                        pending.getKey().text(),
                        "TIME",
                        pending.getValue().deliveredAtMs(),
                        "RETRYCOUNT",
                        pending.getValue().count(),
                        "JUSTID",
                        "FORCE");
            }
        }
        for (Map.Entry<StreamId, StreamDelivery> released : group.released()) {
            byte[] id = released.getKey().text();
            out.command(
                    "XNACK",
                    key,
                    name,
                    "FAIL",
                    "IDS",
                    "1",
                    id,
                    "RETRYCOUNT",
                    released.getValue().count(),
                    "FORCE");
        }
    }

    /** Digests the entries only. Consumer groups are not included. */
    @Override
    public void digest(StreamValue stream, Digest digest) {
        digest.mix(6);
        StreamCursor cursor = stream.cursor(StreamId.MIN, StreamId.MAX, false);
        while (cursor.next()) {
            digest.mix(Bytes.latin1(cursor.id().toString().replace('-', '.')));
            while (cursor.nextField()) {
                digest.mix(cursor.pack().get(cursor.field()));
                digest.mix(cursor.pack().get(cursor.value()));
            }
        }
    }

    @Override
    public long memoryUsage(StreamValue stream, long samples) {
        int nodes = stream.nodeCount();
        long bytes = RedisSizes.OBJECT
                + RedisSizes.STREAM
                + radixTreeBytes(
                        nodes,
                        IntStream.range(0, nodes).mapToObj(stream::nodeId).iterator());
        if (nodes > 0) {
            long sampled = 0;
            long count = Math.min(samples, nodes - 1L);
            for (int i = 0; i < count; i++) {
                sampled += RedisSizes.allocated(stream.nodePack(i).lengthBytes());
            }
            int last = stream.nodePack(nodes - 1).lengthBytes();
            bytes += RedisSizes.scaled(sampled, count, nodes - 1L)
                    + RedisSizes.allocated(Math.max(RedisSizes.STREAM_NODE_SPACE, last));
        }
        for (StreamGroup group : stream.groups().values()) {
            bytes += groupBytes(group);
        }
        return bytes + stream.producerBytes();
    }

    private static long groupBytes(StreamGroup group) {
        int pending = group.pending().size();
        long bytes = RedisSizes.STREAM_GROUP + (long) RedisSizes.STREAM_DELIVERY * pending;
        bytes += radixTreeBytes(pending, group.pending().keySet().iterator());
        for (StreamConsumer consumer : group.consumers()) {
            bytes += RedisSizes.STREAM_CONSUMER + consumer.name().length;
            bytes += radixTreeBytes(
                    consumer.pending().size(), consumer.pending().keySet().iterator());
        }
        return bytes;
    }

    /** Returns the size of a radix tree with {@code size} IDs, extrapolated from the first ones. */
    private static long radixTreeBytes(int size, Iterator<StreamId> ids) {
        int count = Math.min(size, MAX_IDS);
        byte[][] keys = new byte[count][];
        for (int i = 0; i < count; i++) {
            keys[i] = ids.next().toBytes();
        }
        long nodes = RadixTreeSize.nodes(keys, count);
        return (long) ID_BYTES * size
                + RADIX_NODE_BYTES * (count == size ? nodes : RedisSizes.scaled(nodes, count, size));
    }

    @Override
    public long freeEffort(StreamValue stream) {
        if (stream.groups().isEmpty()) {
            return stream.radixTreeNodes();
        }
        StreamGroup first = stream.groups().firstEntry().getValue(); // assume that all groups are like the first
        return stream.radixTreeNodes()
                + stream.groups().size() * (1L + first.pending().size());
    }
}
