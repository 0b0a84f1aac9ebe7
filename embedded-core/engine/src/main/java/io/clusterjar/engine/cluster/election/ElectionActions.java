package io.clusterjar.engine.cluster.election;

/** The actions that an election performs on the node and its cluster. */
public interface ElectionActions {
    /** Increments the current epoch and returns it. */
    long nextEpoch();

    /** Sets the epoch of the last vote, which {@link #saveConfig} persists. */
    void lastVoteEpoch(long epoch);

    /** Writes and fsyncs {@code nodes.conf} before returning. */
    void saveConfig();

    /** Requests votes from all nodes; with {@code force}, even if the master is not marked as FAIL. */
    void requestVotes(boolean force);

    /** Sends this node's offset to the other replicas of its master. */
    void pongSiblings(long nowMs);

    /** Makes this replica the master of its master's slots, with config epoch {@code epoch}. */
    void promote(long epoch, long nowMs);

    /** Asks this replica's master to pause for a manual failover. */
    void requestPause();

    void pauseWrites(long untilMs);

    void resumeWrites();

    /** Schedules {@link Candidate#advance} for the end of the current event. */
    void scheduleAdvance();
}
