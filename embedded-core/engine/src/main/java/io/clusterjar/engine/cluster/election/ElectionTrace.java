package io.clusterjar.engine.cluster.election;

/** A listener for election events. */
public interface ElectionTrace {
    /** The step of {@link #onManualFailover} that Redis logs as a warning. */
    String MANUAL_FAILOVER_TIMED_OUT = "timed out";

    default void onElectionScheduled(long delayMs, int rank, long offset) {}

    default void onElectionStarted(long epoch, int rank, long offset) {}

    default void onVoteReceived(String voter, long epoch, int votes) {}

    default void onElected(long epoch, int votes) {}

    /** Called just before this replica promotes itself without an election. */
    default void onTakeover() {}

    /** Called once per reason when this replica cannot start an election, or the election expires. */
    default void onElectionBlocked(String reason) {}

    default void onVoteGranted(String candidate, long epoch) {}

    default void onVoteRefused(String candidate, long epoch, VoteDecision decision) {}

    /** Called at each step of a manual failover, including its end. */
    default void onManualFailover(String step) {}
}
