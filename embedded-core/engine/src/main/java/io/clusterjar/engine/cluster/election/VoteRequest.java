package io.clusterjar.engine.cluster.election;

import io.clusterjar.engine.slot.SlotSet;

/**
 * A replica's vote request, combined with the voter's view of that replica's master.
 *
 * @param replica true if the voter knows the candidate as a replica of a known master
 * @param masterVotedMs the time of the voter's last vote for a replica of that master
 * @param currentEpoch the epoch of the election
 * @param configEpoch the config epoch of the claimed slots
 * @param claims the slots that the candidate claims
 * @param force true if the master need not be marked as FAIL
 */
public record VoteRequest(
        String candidate,
        boolean replica,
        boolean masterFailed,
        long masterVotedMs,
        long currentEpoch,
        long configEpoch,
        SlotSet claims,
        boolean force) {}
