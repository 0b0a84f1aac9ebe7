package io.clusterjar.engine.store;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The nodes of a stream, sorted by ID. Lookup takes logarithmic time, and removing the oldest node constant time. */
final class StreamNodes {
    private @Nullable StreamNode[] nodes = new StreamNode[2];
    private int head;
    private int count;
    private long redisBytes;

    int count() {
        return count;
    }

    /** Returns a node by index, oldest first. */
    StreamNode get(int index) {
        StreamNode node = nodes[head + index];
        if (index < 0 || index >= count || node == null) {
            throw new IndexOutOfBoundsException("index=" + index + " count=" + count);
        }
        return node;
    }

    void add(StreamNode node) {
        if (head + count == nodes.length) {
            @Nullable StreamNode[] larger = count * 2 > nodes.length ? new StreamNode[nodes.length * 2] : nodes;
            System.arraycopy(nodes, head, larger, 0, count);
            if (larger == nodes) {
                Arrays.fill(nodes, count, nodes.length, null);
            }
            nodes = larger;
            head = 0;
        }
        nodes[head + count++] = node;
        recount(node, 0);
    }

    /** Returns the memory that Redis would use for the nodes and their radix tree. */
    long redisBytes() {
        return RedisSizes.RADIX_TREE + (long) count * RedisSizes.RADIX_KEY + redisBytes;
    }

    /** Updates the Redis size of a node, for which Redis has reserved at least {@code reservedBytes}. */
    void recount(StreamNode node, long reservedBytes) {
        long bytes = RedisSizes.allocated(Math.max(reservedBytes, node.pack().lengthBytes()));
        redisBytes += bytes - node.redisBytes;
        node.redisBytes = bytes;
    }

    void remove(int index) {
        redisBytes -= get(index).redisBytes;
        if (index == 0) {
            nodes[head++] = null;
        } else {
            System.arraycopy(nodes, head + index + 1, nodes, head + index, count - index - 1);
            nodes[head + count - 1] = null;
        }
        count--;
        if (count == 0) {
            head = 0;
        }
    }

    /** Returns the index of the last node whose ID is at most {@code id}, or -1. */
    int floor(StreamId id) {
        int low = 0;
        int high = count - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (get(middle).id().isAfter(id)) {
                high = middle - 1;
            } else {
                low = middle + 1;
            }
        }
        return high;
    }

    /** Returns the node count of the radix tree that Redis would use for these IDs. */
    long radixTreeNodes() {
        byte[][] ids = new byte[count][];
        for (int i = 0; i < count; i++) {
            ids[i] = get(i).id().toBytes();
        }
        return RadixTreeSize.nodes(ids, count);
    }
}
