package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.port.net.Address;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One machine of the cluster, as another machine sees it.
 *
 * @param nodes the client addresses of its nodes, on consecutive ports
 */
record Peer(List<Address> nodes, State state) {
    /** The state that a machine publishes in {@code cluster-announce-human-nodename}. */
    enum State {
        ACTIVE,
        /** Hands its masters over and accepts none. */
        CLOSING,
        /** No longer takes part. */
        REMOVED
    }

    static Peer at(Address first, int nodeCount, State state) {
        return new Peer(
                IntStream.range(0, nodeCount)
                        .mapToObj(index -> first.withPort(first.port() + index))
                        .toList(),
                state);
    }

    /** Returns the address of the first node, which identifies the machine. */
    Address address() {
        return nodes.getFirst();
    }
}
