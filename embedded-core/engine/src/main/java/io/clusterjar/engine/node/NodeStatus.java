package io.clusterjar.engine.node;

import io.clusterjar.engine.port.net.Address;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A snapshot of a node's view of itself and its cluster.
 *
 * @param id the node ID, or the run ID in standalone mode
 * @param linkUp true if the master link is in sync
 * @param offset the replication offset, or -1 if unknown
 * @param keys the number of keys in all databases
 * @param slots the owned slots, as ranges
 * @param clusterOk true for {@code cluster_state:ok}
 * @param suspected the nodes marked as PFAIL
 * @param failed the nodes marked as FAIL
 */
public record NodeStatus(
        String id,
        boolean master,
        Optional<Address> masterAddress,
        boolean linkUp,
        long offset,
        long keys,
        long configEpoch,
        long currentEpoch,
        List<String> slots,
        boolean clusterOk,
        Set<Address> suspected,
        Set<Address> failed) {
    private static final long UNKNOWN_OFFSET = -1;

    /** The status of a node that has never started. */
    public static final NodeStatus NONE =
            new NodeStatus("", true, Optional.empty(), false, 0, 0, 0, 0, List.of(), false, Set.of(), Set.of());

    /** Returns a copy with the master link down and an unknown offset. */
    public NodeStatus withUnknownOffset() {
        return new NodeStatus(
                id,
                master,
                masterAddress,
                false,
                UNKNOWN_OFFSET,
                keys,
                configEpoch,
                currentEpoch,
                slots,
                clusterOk,
                suspected,
                failed);
    }
}
