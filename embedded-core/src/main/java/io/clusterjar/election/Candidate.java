package io.clusterjar.election;

import io.clusterjar.config.Flaw;
import io.clusterjar.time.RandomSource;

/**
 * The replica's side of an election ({@code clusterHandleSlaveFailover}). After its master fails, the replica waits a
 * fixed time for the FAIL to propagate, a random time to desynchronise siblings, and one second per sibling with more
 * data. It then requests votes once, in a new epoch.
 */
public final class Candidate {
    private static final long FIXED_DELAY_MS = 500;
    private static final int RANDOM_DELAY_MS = 500;
    private static final long RANK_DELAY_MS = 1000;
    private static final long NEVER = Long.MIN_VALUE / 4;
    private static final long MIN_AUTH_TIMEOUT_MS = 2000;

    private final ElectionFacts facts;
    private final ElectionActions actions;
    private final ManualFailover manual;
    private final ElectionTrace trace;
    private final RandomSource random;
    private long startMs = NEVER;
    private boolean asked;
    private long epoch;
    private int rank;
    private int votes;
    private String barred = "";

    public Candidate(
            ElectionFacts facts,
            ElectionActions actions,
            ManualFailover manual,
            ElectionTrace trace,
            RandomSource random) {
        this.facts = facts;
        this.actions = actions;
        this.manual = manual;
        this.trace = trace;
        this.random = random;
    }

    /** Counts a vote from a master that owns slots, unless the voter's current epoch predates the election. */
    public void onVote(String voter, long voterEpoch) {
        if (voterEpoch >= epoch) {
            votes++;
            trace.onVoteReceived(voter, epoch, votes);
            actions.lookAgain();
        }
    }

    /** Advances the election if possible. Called on every cron tick and after relevant events. */
    public void advance(long nowMs) {
        boolean byHand = manual.ready();
        if (!eligible(byHand)) {
            barred = "";
            return;
        }
        long authTimeoutMs = Math.max(MIN_AUTH_TIMEOUT_MS, facts.nodeTimeoutMs() * 2);
        long ageMs = nowMs - startMs;
        if (!byHand && tooOld()) {
            bar("data is too old");
            return;
        }
        if (ageMs > authTimeoutMs * 2) {
            schedule(nowMs);
            return;
        }
        if (!asked && !manual.active()) {
            fallBack();
        }
        if (nowMs < startMs) {
            return;
        }
        if (ageMs > authTimeoutMs) {
            bar("election expired");
            return;
        }
        if (!asked) {
            ask(byHand);
        } else if (votes >= (facts.has(Flaw.NEEDS_NO_MAJORITY) ? 1 : facts.quorum())) {
            trace.onElected(epoch, votes);
            actions.promote(epoch, nowMs);
            manual.reset();
            forget();
        }
    }

    private boolean eligible(boolean byHand) {
        return facts.hasMaster()
                && (facts.masterFailed() || byHand)
                && (!facts.noFailover() || byHand)
                && facts.masterOwnsSlots();
    }

    private boolean tooOld() {
        int factor = facts.validityFactor();
        long ageMs = facts.dataAgeMs();
        long timeoutMs = facts.nodeTimeoutMs();
        if (ageMs > timeoutMs) {
            ageMs -= timeoutMs;
        }
        return factor > 0 && ageMs > facts.pingPeriodMs() + timeoutMs * factor;
    }

    private void schedule(long nowMs) {
        votes = 0;
        asked = false;
        if (manual.active()) {
            rank = 0;
            startMs = nowMs;
            actions.lookAgain();
        } else {
            rank = facts.rank();
            startMs = nowMs + FIXED_DELAY_MS + random.nextInt(RANDOM_DELAY_MS) + rank * RANK_DELAY_MS;
        }
        trace.onElectionScheduled(startMs - nowMs, rank, facts.offset());
        actions.announceToSiblings(nowMs);
    }

    /** Extends the delay if this replica's rank has worsened since the election was scheduled. */
    private void fallBack() {
        int now = facts.rank();
        if (now > rank) {
            startMs += (now - rank) * RANK_DELAY_MS;
            rank = now;
        }
    }

    private void ask(boolean byHand) {
        epoch = actions.nextEpoch();
        asked = true;
        barred = "";
        trace.onElectionStarted(epoch, rank, facts.offset());
        actions.saveConfig();
        actions.requestVotes(byHand);
    }

    /** Discards the votes. A winner that is demoted immediately could otherwise reuse them against its new master. */
    private void forget() {
        startMs = NEVER;
        asked = false;
        votes = 0;
    }

    private void bar(String reason) {
        if (!barred.equals(reason)) {
            barred = reason;
            trace.onElectionBarred(reason);
        }
    }
}
