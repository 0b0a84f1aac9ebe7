package io.clusterjar.internal.client;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a client knows about the servers apart from their replies. The methods send nothing. */
public interface NodeDirectory<N> {
    /**
     * Returns the node at an address in a reply, or null if the client must not connect to it.
     *
     * @param from the server that replied
     */
    @Nullable
    N nodeAt(String host, int port, N from);

    /** Returns the nodes to try in turn when one is unreachable. */
    default List<N> seeds() {
        return List.of();
    }

    /** Returns the node to try after {@code CLUSTERDOWN}, which may come from the minority of a partition, or null. */
    default @Nullable N ownerOf(int slot) {
        return null;
    }
}
