package io.clusterjar.engine.cluster.gossip;

/** A listener for membership events, used for logs and the timeline. */
public interface MembershipTrace {
    /** Called when this node marks {@code node} as PFAIL. */
    default void onSuspected(KnownNode node) {}

    /** Called when a master adds or withdraws a failure report. */
    default void onFailureReport(KnownNode reporter, KnownNode node, boolean unreachable) {}

    /** Called when a node is marked as FAIL: by this node if {@code byQuorum}, otherwise by a FAIL packet. */
    default void onFailed(KnownNode node, boolean byQuorum) {}

    /** Called when a node's PFAIL or FAIL flag is cleared. */
    default void onRecovered(KnownNode node) {}

    /** Called when {@code cluster_state} changes. */
    default void onState(boolean ok) {}

    /** Called when this node becomes a replica of {@code master}. */
    default void onReplicaOf(KnownNode master) {}

    /** Called when {@code count} slots are reassigned to {@code owner}. */
    default void onSlots(KnownNode owner, int count, long epoch) {}

    /** Called before a link is closed for exceeding {@code cluster-link-sendbuf-limit}. */
    default void onSendBufferExceeded(long queuedBytes) {}

    /** Writes a line to the node's log. */
    default void log(String text) {}
}
