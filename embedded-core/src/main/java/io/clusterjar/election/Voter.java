package io.clusterjar.election;

import io.clusterjar.config.Flaw;
import io.clusterjar.slot.Slots;

/**
 * The master's side of an election ({@code clusterSendFailoverAuthIfNeeded}). It grants at most one vote per epoch and
 * persists the vote before it is sent.
 */
public final class Voter {
    private final ElectionFacts facts;
    private final ElectionActions actions;
    private final ElectionTrace trace;

    public Voter(ElectionFacts facts, ElectionActions actions, ElectionTrace trace) {
        this.facts = facts;
        this.actions = actions;
        this.trace = trace;
    }

    /** Decides on a request. A granted vote is persisted on return, and the caller sends it. */
    public Ballot onRequest(VoteRequest request, long nowMs) {
        Ballot ballot = judge(request, nowMs);
        if (ballot == Ballot.GRANTED) {
            actions.lastVoteEpoch(facts.currentEpoch());
            actions.saveConfig();
            trace.onVoteGranted(request.candidate(), facts.currentEpoch());
        } else {
            trace.onVoteRefused(request.candidate(), request.currentEpoch(), ballot);
        }
        return ballot;
    }

    private Ballot judge(VoteRequest request, long nowMs) {
        if (!facts.isMaster() || !facts.ownsSlots()) {
            return Ballot.NOT_A_VOTER;
        }
        if (request.currentEpoch() < facts.currentEpoch()) {
            return Ballot.STALE_EPOCH;
        }
        if (facts.lastVoteEpoch() == facts.currentEpoch() && !facts.has(Flaw.VOTES_TWICE)) {
            return Ballot.ALREADY_VOTED;
        }
        if (!request.replica()) {
            return Ballot.NO_CANDIDATE;
        }
        if (!request.masterFailed() && !request.force()) {
            return Ballot.MASTER_UP;
        }
        if (nowMs - request.masterVotedMs() < facts.nodeTimeoutMs() * 2) {
            return Ballot.TOO_SOON;
        }
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            if (request.claims().test(slot) && facts.epochOfSlot(slot) > request.configEpoch()) {
                return Ballot.STALE_SLOTS;
            }
        }
        return Ballot.GRANTED;
    }
}
