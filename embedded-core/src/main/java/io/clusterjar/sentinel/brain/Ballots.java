package io.clusterjar.sentinel.brain;

import io.clusterjar.config.Flaw;
import io.clusterjar.protocol.RespValue;
import io.clusterjar.sentinel.brain.SentinelTimes.Name;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The election of a failover leader. A sentinel votes once per master and epoch, and saves the vote before it replies.
 */
final class Ballots {
    private static final int ASK_PERIODS_VALID = 5;
    private static final String NOBODY = "*";

    private final SentinelState state;
    private final Events events;

    Ballots(SentinelState state, Events events) {
        this.state = state;
        this.events = events;
    }

    /**
     * Votes for {@code candidate} unless this or a later epoch already has a vote ({@code sentinelVoteLeader}). The
     * effective vote is in {@link MonitoredMaster#leader} and {@code leaderEpoch}.
     */
    void vote(MonitoredMaster master, long epoch, String candidate) {
        if (epoch > state.currentEpoch) {
            reach(master, epoch);
        }
        boolean free = master.leaderEpoch < epoch || state.has(Flaw.SENTINEL_VOTES_TWICE);
        if (!free || state.currentEpoch > epoch) {
            return;
        }
        master.leader = candidate;
        master.leaderEpoch = state.currentEpoch;
        state.save();
        state.trace.onLeaderVote(master.name, candidate, master.leaderEpoch);
        events.warn("+vote-for-leader", master, candidate + " " + master.leaderEpoch);
        if (!candidate.equalsIgnoreCase(state.id)) {
            master.failoverStartMs = state.soonMs(); // delay this sentinel's own attempt
        }
    }

    void reach(MonitoredMaster master, long epoch) {
        state.currentEpoch = epoch;
        state.save();
        events.warn("+new-epoch", master, Long.toString(epoch));
    }

    /**
     * Returns the leader for {@code epoch}, or null if no candidate has enough votes ({@code sentinelGetLeader}). Votes
     * for the candidate with the most votes, or for this sentinel if there is none.
     */
    @Nullable
    String leader(MonitoredMaster master, long epoch) {
        Map<String, Integer> votes = new LinkedHashMap<>();
        for (KnownSentinel sentinel : master.sentinels.values()) {
            if (sentinel.leader != null && sentinel.leaderEpoch == state.currentEpoch) {
                votes.merge(sentinel.leader, 1, Integer::sum);
            }
        }
        String first = first(votes);
        vote(master, epoch, first == null ? state.id : first);
        if (master.leader != null && master.leaderEpoch == epoch) {
            votes.merge(master.leader, 1, Integer::sum);
        }
        String winner = first(votes);
        int needed = state.has(Flaw.SENTINEL_NEEDS_NO_MAJORITY)
                ? 1
                : Math.max((master.sentinels.size() + 1) / 2 + 1, master.quorum);
        return winner != null && votes.getOrDefault(winner, 0) >= needed ? winner : null;
    }

    private static @Nullable String first(Map<String, Integer> votes) {
        String first = null;
        int most = 0;
        for (Map.Entry<String, Integer> candidate : votes.entrySet()) {
            if (candidate.getValue() > most) {
                most = candidate.getValue();
                first = candidate.getKey();
            }
        }
        return first;
    }

    /** Sends {@code IS-MASTER-DOWN-BY-ADDR} to the other sentinels. During a failover it also requests their votes. */
    void ask(MonitoredMaster master, boolean atOnce) {
        for (KnownSentinel sentinel : master.sentinels.values()) {
            long ageMs = state.nowMs() - sentinel.lastAnswerMs;
            if (ageMs > state.time(Name.ASK_PERIOD) * ASK_PERIODS_VALID) {
                sentinel.saysDown = false;
                sentinel.leader = null;
            }
            if (master.subjectivelyDown
                    && !sentinel.link.disconnected
                    && (atOnce || ageMs >= state.time(Name.ASK_PERIOD))) {
                sentinel.link.send(
                        sentinel,
                        reply -> answered(sentinel, reply),
                        master.renamed("SENTINEL"),
                        "is-master-down-by-addr",
                        state.shown(master.address),
                        Integer.toString(master.address.port()),
                        Long.toString(state.currentEpoch),
                        master.state == FailoverState.NONE ? NOBODY : state.id);
            }
        }
    }

    private void answered(KnownSentinel sentinel, RespValue reply) {
        if (reply instanceof RespValue.Array array
                && array.elements().size() == 3
                && array.elements().get(0) instanceof RespValue.Int down
                && array.elements().get(1) instanceof RespValue.Bulk leader
                && array.elements().get(2) instanceof RespValue.Int epoch) {
            sentinel.lastAnswerMs = state.nowMs();
            sentinel.saysDown = down.value() == 1;
            String voted = io.clusterjar.base.Bytes.text(leader.bytes());
            if (!voted.equals(NOBODY)) {
                sentinel.leader = voted;
                sentinel.leaderEpoch = epoch.value();
            }
        }
    }

    /** Returns the reply to {@code IS-MASTER-DOWN-BY-ADDR}: the down state, the leader and the leader epoch. */
    List<Object> answer(@Nullable MonitoredMaster master, long epoch, String candidate) {
        boolean down = !state.tilt && master != null && master.subjectivelyDown;
        if (master == null || candidate.equalsIgnoreCase(NOBODY)) {
            return List.of(down ? 1L : 0L, NOBODY, 0L);
        }
        vote(master, epoch, candidate);
        return List.of(down ? 1L : 0L, master.leader == null ? NOBODY : master.leader, master.leaderEpoch);
    }
}
