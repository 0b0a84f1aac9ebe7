package io.clusterjar.samples;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import java.util.BitSet;

/** Generates keys of the form {@code order:N} that hash to the initial slots of a given node. */
final class OrderKeys {
    private final BitSet slots = new BitSet();
    private int number;

    OrderKeys(ClusterNode owner) {
        owner.slots().forEach(range -> slots.set(range.first(), range.last() + 1));
        if (slots.isEmpty()) {
            throw new IllegalArgumentException(owner + " owns no slots");
        }
    }

    /** Returns a new key. */
    String next() {
        String key;
        do {
            number++;
            key = "order:" + number;
        } while (!slots.get(EmbeddedCluster.slotOf(key)));
        return key;
    }
}
