package io.clusterjar.gossip;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A hash table that finds nodes by the raw bytes of their IDs, using open addressing on the first eight characters.
 * With 1,000 nodes a packet has 100 gossip entries, and decoding their IDs to strings would dominate CPU time.
 */
final class IdIndex {
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    private long[] heads = {};
    private @Nullable Identity[] identities = {};
    private @Nullable KnownNode[] nodes = {};
    private int shift;

    void fill(List<KnownNode> all) {
        int bits = 64 - Long.numberOfLeadingZeros(all.size() * 2L + 1);
        shift = 64 - bits;
        heads = new long[1 << bits];
        identities = new Identity[1 << bits];
        nodes = new KnownNode[1 << bits];
        for (KnownNode node : all) {
            Identity identity = node.identity();
            int place = place(identity.head());
            while (nodes[place] != null) {
                place = place + 1 & nodes.length - 1;
            }
            heads[place] = identity.head();
            identities[place] = identity;
            nodes[place] = node;
        }
    }

    /**
     * Looks up the nodes of {@code count} gossip entries.
     *
     * @param found receives the nodes, with null for unknown IDs
     */
    void findAll(byte[] bytes, int at, int count, @Nullable KnownNode[] found) {
        // In a large cluster most lookups miss the CPU cache. A pass of independent loads overlaps the misses.
        for (int i = 0, entry = at; i < count; i++, entry += BusCodec.GOSSIP_BYTES) {
            found[i] = nodes[place(Identity.head(bytes, entry))];
        }
        for (int i = 0, entry = at; i < count; i++, entry += BusCodec.GOSSIP_BYTES) {
            long head = Identity.head(bytes, entry);
            int place = place(head);
            Identity identity = identities[place];
            if (identity != null && (heads[place] != head || !identity.isAt(bytes, entry))) {
                found[i] = search(place, bytes, entry);
            }
        }
    }

    /** Continues linear probing after a miss in bucket {@code first}. */
    private @Nullable KnownNode search(int first, byte[] bytes, int at) {
        int place = first + 1 & nodes.length - 1;
        Identity identity;
        while ((identity = identities[place]) != null && !identity.isAt(bytes, at)) {
            place = place + 1 & nodes.length - 1;
        }
        return nodes[place];
    }

    private int place(long head) {
        return (int) (head * SPREAD >>> shift);
    }
}
