package io.clusterjar.edge.internal.client;

import io.clusterjar.engine.port.net.Address;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/** The nodes of other machines that redirects have named. Thread-safe. */
final class KnownNodes {
    /** The oldest address is forgotten beyond this number. */
    static final int MAX_NODES = 64;

    private final SequencedSet<Target> nodes = new LinkedHashSet<>();

    synchronized Target add(Address address) {
        Target node = new Target.Remote(address);
        if (nodes.add(node) && nodes.size() > MAX_NODES) {
            nodes.removeFirst();
        }
        return node;
    }

    synchronized List<Target> all() {
        return List.copyOf(nodes);
    }
}
