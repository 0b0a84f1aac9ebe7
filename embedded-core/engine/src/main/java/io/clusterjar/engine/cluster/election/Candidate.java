package io.clusterjar.engine.cluster.election;

import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.profile.ClusterFeature;

/**
 * The replica's side of an election ({@code clusterHandleSlaveFailover}). After its master fails, the replica waits a
 * fixed time for the FAIL to propagate, a random time to desynchronise siblings, and one second per sibling with more
 * data. It then requests votes once, in a new epoch.
 *
 * <p>Valkey also staggers the elections of shards that fail together. Valkey 9 scales all delays with the node timeout
 * and omits them for the best replica, once every sibling has reported the failure and with it its final offset.
 */
public final class Candidate {
    private static final int DELAY_UNIT_MS = 500;
    private static final int UNITS_PER_RANK = 2;
    private static final int UNITS_PER_NODE_TIMEOUT = 30;
    private static final int EMPTY_REPLICA_DELAY_MS = 500;
    private static final long NEVER = Long.MIN_VALUE / 4;
    private static final long MIN_AUTH_TIMEOUT_MS = 2000;

    private final ElectionContext context;
    private final ElectionActions actions;
    private final ManualFailover manual;
    private final ElectionTrace trace;
    private final RandomSource random;
    private long startMs = NEVER;
    private boolean votesRequested;
    private long epoch;
    private int rank;
    private int shardRank;
    private int votes;
    private String blockedReason = "";

    public Candidate(
            ElectionContext context,
            ElectionActions actions,
            ManualFailover manual,
            ElectionTrace trace,
            RandomSource random) {
        this.context = context;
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
            actions.scheduleAdvance();
        }
    }

    /** Advances the election if possible. Called on every cron tick and after relevant events. */
    public void advance(long nowMs) {
        boolean isManual = manual.isReady();
        if (!isEligible(isManual)) {
            blockedReason = "";
            return;
        }
        long authTimeoutMs = Math.max(MIN_AUTH_TIMEOUT_MS, context.nodeTimeoutMs() * 2);
        long ageMs = nowMs - startMs;
        if (!isManual && isDataTooOld()) {
            reportBlocked("data is too old");
            return;
        }
        if (ageMs > authTimeoutMs * 2) {
            schedule(nowMs);
            return;
        }
        if (!votesRequested && !manual.isActive()) {
            updateRank(nowMs);
        }
        if (nowMs < startMs) {
            return;
        }
        if (ageMs > authTimeoutMs) {
            reportBlocked("election expired");
            return;
        }
        if (!votesRequested) {
            requestVotes(isManual);
        } else if (votes >= (context.has(InjectedBug.NEEDS_NO_MAJORITY) ? 1 : context.quorum())) {
            trace.onElected(epoch, votes);
            actions.promote(epoch, nowMs);
            manual.reset();
            onWon();
        }
    }

    /**
     * Keeps the start time, so that a winner that is demoted waits as long as a loser before it stands again. A site
     * does not wait. Unlike Redis, it discards the votes, which it could otherwise reuse against its new master.
     */
    private void onWon() {
        votes = 0;
        if (context.isSite()) {
            reset();
        }
    }

    /** Returns true while this replica runs or retries elections, each of which increases the epoch. */
    public boolean isActive() {
        return isEligible(false) && !isDataTooOld();
    }

    private boolean isEligible(boolean isManual) {
        return context.hasMaster()
                && (context.masterFailed() || isManual)
                && (!context.noFailover() || isManual)
                && (context.masterOwnsSlots() || context.has(ClusterFeature.EMPTY_SHARD_FAILOVER));
    }

    private boolean isDataTooOld() {
        int factor = context.validityFactor();
        long ageMs = context.dataAgeMs();
        long timeoutMs = context.nodeTimeoutMs();
        if (ageMs > timeoutMs) {
            ageMs -= timeoutMs;
        }
        return factor > 0 && ageMs > context.pingPeriodMs() + timeoutMs * factor;
    }

    private void schedule(long nowMs) {
        votes = 0;
        votesRequested = false;
        if (manual.isActive()) {
            rank = 0;
            startMs = nowMs;
            actions.scheduleAdvance();
        } else {
            rank = context.rank();
            shardRank = context.shardRank(nowMs);
            if (mayStartAtOnce()) {
                startMs = nowMs;
                actions.scheduleAdvance();
            } else {
                int unitMs = delayUnitMs();
                startMs = nowMs + random.nextInt(unitMs) + (1L + (long) rank * UNITS_PER_RANK + shardRank) * unitMs;
                if (context.has(ClusterFeature.EMPTY_REPLICA_DELAY) && context.offset() == 0) {
                    startMs += EMPTY_REPLICA_DELAY_MS;
                }
            }
        }
        trace.onElectionScheduled(startMs - nowMs, rank, context.offset());
        actions.pongSiblings(nowMs);
    }

    private boolean mayStartAtOnce() {
        return context.has(ClusterFeature.FAST_ELECTIONS)
                && rank == 0
                && shardRank == 0
                && context.offset() != 0
                && context.siblingsSeeMasterFailed();
    }

    /** Moves the start of the election with the wall clock. */
    public void onClockShifted(long deltaMs) {
        startMs += startMs == NEVER ? 0 : deltaMs;
    }

    private int delayUnitMs() {
        return context.has(ClusterFeature.FAST_ELECTIONS)
                ? Math.clamp(context.nodeTimeoutMs() / UNITS_PER_NODE_TIMEOUT, 1, DELAY_UNIT_MS)
                : DELAY_UNIT_MS;
    }

    /** Adjusts the delay to the current ranks of this replica and its shard. Redis only ever extends it. */
    private void updateRank(long nowMs) {
        int newRank = context.rank();
        if (newRank > rank || context.has(ClusterFeature.ORDERED_ELECTIONS)) {
            startMs += (long) (newRank - rank) * UNITS_PER_RANK * delayUnitMs();
            rank = newRank;
        }
        int newShardRank = context.shardRank(nowMs);
        startMs += (long) (newShardRank - shardRank) * delayUnitMs();
        shardRank = newShardRank;
        if (mayStartAtOnce()) {
            startMs = nowMs;
        }
    }

    private void requestVotes(boolean isManual) {
        epoch = actions.nextEpoch();
        votesRequested = true;
        blockedReason = "";
        trace.onElectionStarted(epoch, rank, context.offset());
        actions.saveConfig();
        actions.requestVotes(isManual);
    }

    /** Lets a new manual failover start its election at once, if the emulated version allows that. */
    public void onManualFailover() {
        if (context.has(ClusterFeature.REPEATED_MANUAL_FAILOVER)) {
            reset();
        }
    }

    /** Discards an election for the previous master, if the emulated version does. */
    public void onMasterChanged() {
        if (context.has(ClusterFeature.PROMPT_REELECTIONS)) {
            reset();
        }
    }

    /** Starts over if another master has won this election's epoch or a later one, and the version allows that. */
    public void onNewConfigEpoch(long configEpoch) {
        if (votesRequested && configEpoch >= epoch && context.has(ClusterFeature.PROMPT_REELECTIONS)) {
            reset();
            actions.scheduleAdvance();
        }
    }

    /** Forgets the last election, so that the next one need not wait for it to expire. */
    public void reset() {
        startMs = NEVER;
        votesRequested = false;
        votes = 0;
    }

    private void reportBlocked(String reason) {
        if (!blockedReason.equals(reason)) {
            blockedReason = reason;
            trace.onElectionBlocked(reason);
        }
    }
}
