package io.clusterjar.engine.cluster.election;

/** A master's decision on a vote request. */
public enum VoteDecision {
    GRANTED,
    /** Only masters that own slots vote. */
    NOT_A_VOTER,
    /** The request's epoch is older than the voter's. */
    STALE_EPOCH,
    /** The voter has already voted in this epoch. */
    ALREADY_VOTED,
    /** The candidate is not a replica of a known master. */
    NO_CANDIDATE,
    /** The candidate's master is not marked as FAIL. */
    MASTER_UP,
    /** The voter voted for a replica of the same master within twice the node timeout. */
    TOO_SOON,
    /** The candidate claims a slot whose owner has a greater epoch. */
    STALE_SLOTS
}
