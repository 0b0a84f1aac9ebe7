package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.election.ElectionTrace;
import io.clusterjar.engine.cluster.gossip.MembershipTrace;
import io.clusterjar.engine.util.NodeLog;

/** A listener for a node's membership and election events, used for logs and the timeline. */
public interface ClusterTrace extends MembershipTrace, ElectionTrace, NodeLog {
    ClusterTrace NONE = new ClusterTrace() {};

    /** Called after {@code nodes.conf} is written, following a change of role, epoch, slot, vote or flag. */
    default void onSaved() {}

    @Override
    default void onSendBufferExceeded(long queuedBytes) {
        fault("Freeing cluster link (" + queuedBytes + " bytes) due to exceeding cluster-link-sendbuf-limit.");
    }
}
