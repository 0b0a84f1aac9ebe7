package io.clusterjar.internal.launch;

import java.util.List;

/** Receives the events of a deployment's nodes. Called on the nodes' loops or at a safepoint, and must not block. */
public interface DeploymentListener {
    DeploymentListener NONE = new DeploymentListener() {};

    /** Called when a node's role, epochs, slots, vote, flags or process state may have changed. */
    default void onChange(String node) {}

    /** Called for a named event, such as {@code vote-denied-stale-epoch}. */
    default void onEvent(String node, String event) {}

    /** Called when a master has granted and persisted a vote. */
    default void onVote(String voter, String candidateId, long epoch) {}

    /** Called when a replica requests votes. {@code rank} is its position among its master's replicas. */
    default void onElectionStarted(String node, long epoch, int rank) {}

    /** Called when a replica has won an election, before its promotion. */
    default void onElected(String node, long epoch, int votes) {}

    /** Called when a sentinel has granted and persisted a vote for the failover of {@code master}. */
    default void onLeaderVote(String node, String master, String leaderId, long epoch) {}

    /** Called when a sentinel leads a failover. {@code forced} is true if there was no election. */
    default void onLeader(String node, String master, long epoch, boolean forced) {}

    /** Called when the replica that a sentinel selected has become a master. */
    default void onPromoted(String node, String master, String address, long epoch) {}

    /** Called when a sentinel switches to a new master address. */
    default void onMasterSwitched(String node, String master, String address, long epoch) {}

    /** Called when a sentinel publishes an event. */
    default void onSentinelEvent(String node, String event, String message) {}

    /** Called with the path and arguments of a sentinel's script, even if script execution is disabled. */
    default void onScript(String node, List<String> args) {}

    /** Returns true if this listener is no longer needed and can be removed. */
    default boolean isExpired() {
        return false;
    }

    /** Called when an unexpected exception has stopped a node. */
    default void onFailure(String node, Throwable failure) {}
}
