package io.clusterjar.gossip;

/** Hears what membership found, for logs and time lines. */
public interface MembershipTrace {
    /** A node became suspected by this node. */
    default void onSuspected(KnownNode node) {}

    /** A master started or stopped reporting {@code node} as unreachable. */
    default void onFailureReport(KnownNode reporter, KnownNode node, boolean unreachable) {}

    /** A node is failed. {@code byQuorum} when this node found the majority, else it was told. */
    default void onFailed(KnownNode node, boolean byQuorum) {}

    /** A node is neither suspected nor failed any more. */
    default void onRecovered(KnownNode node) {}

    /** The cluster came up or went down in this node's view. */
    default void onState(boolean ok) {}

    /** This node became a replica of {@code master}. */
    default void onReplicaOf(KnownNode master) {}

    /** Slots went to {@code owner} with {@code epoch}. */
    default void onSlots(KnownNode owner, int count, long epoch) {}

    /** A line for the node's log. */
    default void log(String text) {}
}
