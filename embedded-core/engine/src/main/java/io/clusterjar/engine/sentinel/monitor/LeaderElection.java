package io.clusterjar.engine.sentinel.monitor;

import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.sentinel.monitor.SentinelTimings.Timing;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The election of a failover leader. A sentinel votes once per master and epoch, and saves the vote before it replies.
 */
final class LeaderElection {
    static final int ASK_PERIODS_VALID = 5;
    private static final String NO_LEADER = "*";

    private final SentinelState state;
    private final SentinelEvents events;

    LeaderElection(SentinelState state, SentinelEvents events) {
        this.state = state;
        this.events = events;
    }

    /**
     * Votes for {@code candidate} unless this or a later epoch already has a vote ({@code sentinelVoteLeader}). The
     * effective vote is in {@link MonitoredMaster#leader} and {@code leaderEpoch}.
     */
    void vote(MonitoredMaster master, long epoch, String candidate) {
        if (epoch > state.currentEpoch) {
            advanceEpoch(master, epoch);
        }
        boolean canVote = master.leaderEpoch < epoch || state.hasBug(InjectedBug.SENTINEL_VOTES_TWICE);
        if (!canVote || state.currentEpoch > epoch) {
            return;
        }
        master.leader = candidate;
        master.leaderEpoch = state.currentEpoch;
        state.save();
        state.trace.onLeaderVote(master.name, candidate, master.leaderEpoch);
        events.warn("+vote-for-leader", master, candidate + " " + master.leaderEpoch);
        if (!candidate.equalsIgnoreCase(state.id)) {
            master.failoverStartMs = state.jitteredNowMs(); // delay this sentinel's own attempt
        }
    }

    void advanceEpoch(MonitoredMaster master, long epoch) {
        state.currentEpoch = epoch;
        state.save();
        events.warn("+new-epoch", master, Long.toString(epoch));
    }

    /**
     * Returns the leader for {@code epoch}, or null if no candidate has enough votes ({@code sentinelGetLeader}). Votes
     * for the candidate with the most votes, or for this sentinel if there is none.
     */
    @Nullable
    String electLeader(MonitoredMaster master, long epoch) {
        Map<String, Integer> votes = new LinkedHashMap<>();
        for (KnownSentinel sentinel : master.sentinels.values()) {
            if (sentinel.leader != null && sentinel.leaderEpoch == state.currentEpoch) {
                votes.merge(sentinel.leader, 1, Integer::sum);
            }
        }
        String best = mostVoted(votes);
        vote(master, epoch, best == null ? state.id : best);
        if (master.leader != null && master.leaderEpoch == epoch) {
            votes.merge(master.leader, 1, Integer::sum);
        }
        String winner = mostVoted(votes);
        int needed = state.hasBug(InjectedBug.SENTINEL_NEEDS_NO_MAJORITY)
                ? 1
                : Math.max((master.sentinels.size() + 1) / 2 + 1, master.quorum);
        return winner != null && votes.getOrDefault(winner, 0) >= needed ? winner : null;
    }

    private static @Nullable String mostVoted(Map<String, Integer> votes) {
        String best = null;
        int maxVotes = 0;
        for (Map.Entry<String, Integer> candidate : votes.entrySet()) {
            if (candidate.getValue() > maxVotes) {
                maxVotes = candidate.getValue();
                best = candidate.getKey();
            }
        }
        return best;
    }

    /** Sends {@code IS-MASTER-DOWN-BY-ADDR} to the other sentinels. During a failover it also requests their votes. */
    void querySentinels(MonitoredMaster master, boolean force) {
        for (KnownSentinel sentinel : master.sentinels.values()) {
            long ageMs = state.nowMs() - sentinel.lastDownReplyMs;
            if (ageMs > state.time(Timing.ASK_PERIOD) * ASK_PERIODS_VALID) {
                sentinel.reportsMasterDown = false;
                sentinel.leader = null;
            }
            if ((master.subjectivelyDown || master.coordinated)
                    && !sentinel.link.disconnected
                    && (force || ageMs >= state.time(Timing.ASK_PERIOD))) {
                sentinel.link.send(
                        sentinel,
                        reply -> onQueryReply(sentinel, reply),
                        master.renamed("SENTINEL"),
                        "is-master-down-by-addr",
                        state.announcedHost(master.address),
                        Integer.toString(master.address.port()),
                        Long.toString(state.currentEpoch),
                        master.state == FailoverState.NONE ? NO_LEADER : state.id);
            }
        }
    }

    private void onQueryReply(KnownSentinel sentinel, RespValue reply) {
        if (reply instanceof RespValue.Array array
                && array.elements().size() == 3
                && array.elements().get(0) instanceof RespValue.Int down
                && array.elements().get(1) instanceof RespValue.Bulk leader
                && array.elements().get(2) instanceof RespValue.Int epoch) {
            sentinel.lastDownReplyMs = state.nowMs();
            sentinel.reportsMasterDown = down.value() == 1;
            String voted = io.clusterjar.engine.util.Bytes.text(leader.bytes());
            if (!voted.equals(NO_LEADER)) {
                sentinel.leader = voted;
                sentinel.leaderEpoch = epoch.value();
            }
        }
    }

    /** Returns the reply to {@code IS-MASTER-DOWN-BY-ADDR}: the down state, the leader and the leader epoch. */
    List<Object> replyToQuery(@Nullable MonitoredMaster master, long epoch, String candidate) {
        boolean down = !state.tilt && master != null && master.subjectivelyDown;
        if (master == null || candidate.equalsIgnoreCase(NO_LEADER)) {
            return List.of(down ? 1L : 0L, NO_LEADER, 0L);
        }
        vote(master, epoch, candidate);
        return List.of(down ? 1L : 0L, master.leader == null ? NO_LEADER : master.leader, master.leaderEpoch);
    }
}
