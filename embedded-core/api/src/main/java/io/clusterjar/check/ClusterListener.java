package io.clusterjar.check;

/**
 * A listener for node events in a {@link Scene}.
 *
 * <p>Methods are called synchronously on the node's event loop and must not block. In a simulation, an exception from a
 * listener ends the run.
 *
 * @since 0.1.0
 */
public interface ClusterListener {
    /**
     * Called for a named node event.
     *
     * @param node the node's name
     * @param event the event's name, such as {@code vote-denied-stale-epoch} or {@code crashed}
     */
    default void onEvent(String node, String event) {}

    /**
     * Called after a master has granted and persisted a failover vote.
     *
     * @param voter the master's name
     * @param candidateId the node ID of the replica
     * @param epoch the election epoch
     */
    default void onVote(String voter, String candidateId, long epoch) {}

    /**
     * Called when a replica requests votes.
     *
     * @param node the replica's name
     * @param epoch the election epoch
     * @param rank the number of other replicas that it allowed to go first
     */
    default void onElectionStarted(String node, long epoch, int rank) {}

    /**
     * Called when a replica has won an election, before it becomes a master.
     *
     * @param node the replica's name
     * @param epoch the election epoch
     * @param votes the number of votes that it counted
     */
    default void onElected(String node, long epoch, int votes) {}

    /**
     * Called after a sentinel has granted and persisted its vote for a failover leader.
     *
     * @param node the sentinel's name
     * @param master the monitored master name
     * @param leaderId the ID of the sentinel that it voted for
     * @param epoch the failover epoch
     */
    default void onLeaderVote(String node, String master, String leaderId, long epoch) {}

    /**
     * Called when a sentinel becomes the leader of a failover.
     *
     * @param node the sentinel's name
     * @param master the monitored master name
     * @param epoch the failover epoch
     * @param forced true if {@code SENTINEL FAILOVER} started the failover without an election
     */
    default void onLeader(String node, String master, long epoch, boolean forced) {}

    /**
     * Called when the replica that a sentinel selected has become a master.
     *
     * @param node the sentinel's name
     * @param master the monitored master name
     * @param address the address of the promoted replica
     * @param epoch the failover epoch
     */
    default void onPromoted(String node, String master, String address, long epoch) {}

    /**
     * Called when a sentinel switches to a new master address.
     *
     * @param node the sentinel's name
     * @param master the monitored master name
     * @param address the new address
     * @param epoch the configuration epoch
     */
    default void onMasterSwitched(String node, String master, String address, long epoch) {}
}
