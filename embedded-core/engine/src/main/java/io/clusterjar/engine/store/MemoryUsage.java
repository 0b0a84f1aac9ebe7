package io.clusterjar.engine.store;

import static io.clusterjar.engine.store.RedisSizes.OBJECT;
import static io.clusterjar.engine.store.RedisSizes.POINTER;
import static io.clusterjar.engine.store.RedisSizes.QUICKLIST;
import static io.clusterjar.engine.store.RedisSizes.QUICKLIST_NODE;
import static io.clusterjar.engine.store.RedisSizes.SKIP_LIST_HEADER;
import static io.clusterjar.engine.store.RedisSizes.SLOT_LINKS;
import static io.clusterjar.engine.store.RedisSizes.SORTED_SET;
import static io.clusterjar.engine.store.RedisSizes.STREAM;
import static io.clusterjar.engine.store.RedisSizes.STREAM_CONSUMER;
import static io.clusterjar.engine.store.RedisSizes.STREAM_DELIVERY;
import static io.clusterjar.engine.store.RedisSizes.STREAM_GROUP;
import static io.clusterjar.engine.store.RedisSizes.STREAM_NODE_SPACE;
import static io.clusterjar.engine.store.RedisSizes.TABLE;
import static io.clusterjar.engine.store.RedisSizes.TABLE_ENTRY;
import static io.clusterjar.engine.store.RedisSizes.allocated;
import static io.clusterjar.engine.store.RedisSizes.text;

import java.util.Iterator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the memory that a key would use in Redis 7.2 on a 64-bit machine with jemalloc, for {@code MEMORY USAGE}.
 * Large collections are sampled. Sizes are in bytes.
 */
public final class MemoryUsage {
    /** Average size: three in four nodes have one level. */
    private static final int SKIP_LIST_NODE = 53;

    private static final int STREAM_ID = 16;
    private static final int RADIX_NODE = 4 + 30 * POINTER;
    /** Maximum IDs sampled to estimate the shape of a radix tree. */
    private static final int MAX_IDS = 512;

    private static final int LAZYFREE_THRESHOLD = 64;

    private final long samples;

    private MemoryUsage(long samples) {
        this.samples = samples;
    }

    /**
     * Returns the size of a key and its value.
     *
     * @param samples the number of collection elements to sample, at least 1
     * @param bySlot true if keys are linked by slot, as in cluster mode
     */
    public static long of(KeyEntry entry, long samples, boolean bySlot) {
        long key = text(entry.key().length) + TABLE_ENTRY + (bySlot ? SLOT_LINKS : 0);
        return key + new MemoryUsage(samples).value(entry.value());
    }

    /** Returns true if lazy freeing in Redis would release this value on a background thread. */
    public static boolean isSlowToFree(KeyEntry entry) {
        return !entry.isOffHeap() && isSlowToFree(entry.value());
    }

    private static boolean isSlowToFree(Value value) {
        long effort = 1;
        if (value instanceof ListValue list) {
            effort = list.nodeCount();
        } else if (value instanceof SetValue set) {
            effort = set.isTable() ? set.size() : 1;
        } else if (value instanceof HashValue hash) {
            effort = hash.listpack() == null ? hash.size() : 1;
        } else if (value instanceof SortedSetValue sortedSet) {
            effort = sortedSet.listpack() == null ? sortedSet.size() : 1;
        } else if (value instanceof StreamValue stream) {
            effort = stream.radixTreeNodes();
            if (!stream.groups().isEmpty()) { // assume that all groups are like the first
                effort += stream.groups().size()
                        * (1L
                                + stream.groups()
                                        .firstEntry()
                                        .getValue()
                                        .pending()
                                        .size());
            }
        }
        return effort > LAZYFREE_THRESHOLD;
    }

    private long value(Value value) {
        if (value instanceof StringValue string) {
            return string.redisBytes();
        } else if (value instanceof ListValue list) {
            return list(list);
        } else if (value instanceof SetValue set) {
            return set(set);
        } else if (value instanceof HashValue hash) {
            return hash(hash);
        } else if (value instanceof SortedSetValue sortedSet) {
            return sortedSet(sortedSet);
        }
        return stream((StreamValue) value);
    }

    private long list(ListValue list) {
        if (list.encoding().equals("listpack")) {
            return OBJECT + allocated(list.head().lengthBytes());
        }
        long sampled = 0;
        long count = 0;
        for (ListNode node = list.head(); node != null && count < samples; node = node.next) {
            sampled += QUICKLIST_NODE + allocated(node.lengthBytes());
            count++;
        }
        return OBJECT + QUICKLIST + scaled(sampled, count, list.nodeCount());
    }

    private long set(SetValue set) {
        Intset integers = set.intset();
        if (integers != null) {
            return OBJECT + allocated(integers.lengthBytes());
        }
        if (!set.isTable()) {
            return pack(set.listpack());
        }
        long[] sampled = new long[2]; // bytes, elements
        set.forEachWhile(member -> {
            sampled[0] += text(member.length);
            return ++sampled[1] < samples;
        });
        return table(sampled, set.size());
    }

    private long hash(HashValue hash) {
        if (hash.listpack() != null) {
            return pack(hash.listpack());
        }
        long[] sampled = new long[2];
        hash.forEachSliceWhile((field, value) -> {
            sampled[0] += text(field.length()) + text(value.length());
            return ++sampled[1] < samples;
        });
        return table(sampled, hash.size());
    }

    private long sortedSet(SortedSetValue set) {
        if (set.listpack() != null) {
            return pack(set.listpack());
        }
        long[] sampled = new long[2];
        set.forRange(0, samples, false, (member, score) -> {
            sampled[0] += text(member.length) + SKIP_LIST_NODE;
            sampled[1]++;
            return true;
        });
        return SORTED_SET + allocated(SKIP_LIST_HEADER) + table(sampled, set.size());
    }

    private static long pack(@Nullable Listpack pack) {
        return OBJECT + (pack == null ? 0 : allocated(pack.lengthBytes()));
    }

    /** Returns the size of a table with {@code size} entries, extrapolated from the sampled bytes and elements. */
    private static long table(long[] sampled, int size) {
        return OBJECT
                + TABLE
                + RedisSizes.table(size)
                + scaled(sampled[0] + sampled[1] * TABLE_ENTRY, sampled[1], size);
    }

    private long stream(StreamValue stream) {
        int nodes = stream.nodeCount();
        long bytes = OBJECT
                + STREAM
                + radixTree(
                        nodes,
                        IntStream.range(0, nodes).mapToObj(stream::nodeId).iterator());
        if (nodes > 0) {
            long sampled = 0;
            long count = Math.min(samples, nodes - 1L);
            for (int i = 0; i < count; i++) {
                sampled += allocated(stream.nodePack(i).lengthBytes());
            }
            int last = stream.nodePack(nodes - 1).lengthBytes();
            bytes += scaled(sampled, count, nodes - 1L) + allocated(Math.max(STREAM_NODE_SPACE, last));
        }
        for (StreamGroup group : stream.groups().values()) {
            bytes += group(group);
        }
        return bytes;
    }

    private static long group(StreamGroup group) {
        int pending = group.pending().size();
        long bytes = STREAM_GROUP + (long) STREAM_DELIVERY * pending;
        bytes += radixTree(pending, group.pending().keySet().iterator());
        for (StreamConsumer consumer : group.consumers()) {
            bytes += STREAM_CONSUMER + consumer.name().length;
            bytes += radixTree(
                    consumer.pending().size(), consumer.pending().keySet().iterator());
        }
        return bytes;
    }

    /** Returns the size of a radix tree with {@code size} IDs, extrapolated from the first ones. */
    private static long radixTree(int size, Iterator<StreamId> ids) {
        int count = Math.min(size, MAX_IDS);
        byte[][] keys = new byte[count][];
        for (int i = 0; i < count; i++) {
            keys[i] = ids.next().toBytes();
        }
        long nodes = RadixTreeSize.nodes(keys, count);
        return (long) STREAM_ID * size + RADIX_NODE * (count == size ? nodes : scaled(nodes, count, size));
    }

    private static long scaled(long sampled, long count, long all) {
        return count == 0 ? 0 : (long) ((double) sampled / count * all);
    }
}
