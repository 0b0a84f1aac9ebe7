package io.clusterjar.sentinel.brain;

import io.clusterjar.sentinel.brain.SentinelState.SimulatedFailure;
import io.clusterjar.sentinel.brain.SentinelTimes.Name;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The failover state machine. The elected leader selects a replica, promotes it, reconfigures the other replicas and
 * switches to the new master ({@code sentinelFailoverStateMachine}).
 */
final class FailoverRule {
    private static final int PING_PERIODS_VALID = 5;
    private static final int INFO_PERIODS_VALID = 3;
    private static final int DOWN_PERIODS_BEHIND = 10;

    /** Orders by lowest priority value, highest offset and lowest run ID. A missing run ID sorts last. */
    private static final Comparator<KnownReplica> BEST = Comparator.<KnownReplica>comparingInt(
                    replica -> replica.priority)
            .thenComparing(Comparator.<KnownReplica>comparingLong(replica -> replica.offset)
                    .reversed())
            .thenComparing(replica -> replica.runId, Comparator.nullsLast(String.CASE_INSENSITIVE_ORDER));

    private final SentinelState state;
    private final Events events;
    private final Scripts scripts;
    private final Roster roster;
    private final Ballots ballots;
    private final Contacts contacts;

    FailoverRule(
            SentinelState state, Events events, Scripts scripts, Roster roster, Ballots ballots, Contacts contacts) {
        this.state = state;
        this.events = events;
        this.scripts = scripts;
        this.roster = roster;
        this.ballots = ballots;
        this.contacts = contacts;
    }


    /** Starts a failover if the master is ODOWN and there was no recent attempt. Returns true if it started one. */
    boolean beginIfNeeded(MonitoredMaster master) {
        if (!master.objectivelyDown
                || master.failoverInProgress
                || state.nowMs() - master.failoverStartMs < master.failoverTimeoutMs * 2) {
            return false;
        }
        begin(master);
        return true;
    }

    void begin(MonitoredMaster master) {
        master.failoverInProgress = true;
        state.currentEpoch++;
        master.failoverEpoch = state.currentEpoch;
        events.warn("+new-epoch", master, Long.toString(state.currentEpoch));
        events.warn("+try-failover", master);
        master.failoverStartMs = state.soonMs();
        master.go(FailoverState.WAIT_START, state.nowMs());
    }


    void advance(MonitoredMaster master) {
        if (master.failoverInProgress) {
            switch (master.state) {
                case WAIT_START -> waitForLead(master);
                case SELECT_SLAVE -> choose(master);
                case SEND_SLAVEOF_NOONE -> promote(master);
                case WAIT_PROMOTION -> {
                    if (takesTooLong(master)) {
                        abort(master, "-failover-abort-slave-timeout");
                    }
                }
                case RECONF_SLAVES -> sendReplicas(master);
                case NONE, UPDATE_CONFIG -> {}
            }
        }
    }

    private boolean takesTooLong(MonitoredMaster master) {
        return state.nowMs() - master.stateSinceMs > master.failoverTimeoutMs;
    }

    private void abort(MonitoredMaster master, String why) {
        events.warn(why, master);
        master.failoverInProgress = false;
        master.forced = false;
        master.go(FailoverState.NONE, state.nowMs());
        if (master.promoted != null) {
            master.promoted.promoted = false;
            master.promoted = null;
        }
    }

    private void waitForLead(MonitoredMaster master) {
        String leader = ballots.leader(master, master.failoverEpoch);
        boolean leads = leader != null && leader.equalsIgnoreCase(state.id);
        if (!leads && !master.forced) {
            long patienceMs = Math.min(state.time(Name.ELECTION_TIMEOUT), master.failoverTimeoutMs);
            if (state.nowMs() - master.failoverStartMs > patienceMs) {
                abort(master, "-failover-abort-not-elected");
            }
            return;
        }
        events.warn("+elected-leader", master);
        state.trace.onLeader(master.name, master.failoverEpoch, !leads);
        if (state.simulatedFailures.contains(SimulatedFailure.CRASH_AFTER_ELECTION)) {
            state.actions.crash();
            return;
        }
        master.go(FailoverState.SELECT_SLAVE, state.nowMs());
        events.warn("+failover-state-select-slave", master);
    }

    private void choose(MonitoredMaster master) {
        KnownReplica chosen = best(master);
        if (chosen == null) {
            abort(master, "-failover-abort-no-good-slave");
            return;
        }
        events.warn("+selected-slave", chosen);
        chosen.promoted = true;
        master.promoted = chosen;
        master.go(FailoverState.SEND_SLAVEOF_NOONE, state.nowMs());
        events.note("+failover-state-send-slaveof-noone", chosen);
    }

    /**
     * Returns the best replica that is reachable, has a recent {@code INFO} and was not disconnected from its master
     * for too long, or null ({@code sentinelSelectSlave}).
     */
    @Nullable
    KnownReplica best(MonitoredMaster master) {
        long nowMs = state.nowMs();
        long silentMs = master.subjectivelyDown ? nowMs - master.subjectivelyDownSinceMs : 0;
        long mostBehindMs = silentMs + master.downAfterMs * DOWN_PERIODS_BEHIND;
        long oldestInfoMs = master.subjectivelyDown
                ? state.time(Name.PING_PERIOD) * PING_PERIODS_VALID
                : state.time(Name.INFO_PERIOD) * INFO_PERIODS_VALID;
        List<KnownReplica> good = new ArrayList<>();
        for (KnownReplica replica : master.replicas.values()) {
            if (!replica.subjectivelyDown
                    && !replica.link.disconnected
                    && nowMs - replica.link.lastValidReplyMs <= state.time(Name.PING_PERIOD) * PING_PERIODS_VALID
                    && replica.priority != 0
                    && nowMs - replica.infoMs <= oldestInfoMs
                    && replica.masterLinkDownMs <= mostBehindMs) {
                good.add(replica);
            }
        }
        return good.stream().min(BEST).orElse(null);
    }

    private void promote(MonitoredMaster master) {
        KnownReplica chosen = master.promoted;
        if (chosen == null || chosen.link.disconnected) {
            if (takesTooLong(master)) {
                abort(master, "-failover-abort-slave-timeout");
            }
            return;
        }
        contacts.promote(chosen);
        events.note("+failover-state-wait-promotion", chosen);
        master.go(FailoverState.WAIT_PROMOTION, state.nowMs());
    }

    /** Handles the selected replica's report that it is a master. Its address becomes the newest configuration. */
    void promoted(MonitoredMaster master, KnownReplica chosen) {
        master.configEpoch = master.failoverEpoch;
        master.go(FailoverState.RECONF_SLAVES, state.nowMs());
        state.save();
        events.warn("+promoted-slave", chosen);
        state.trace.onPromoted(
                master.name, InstanceAddress.text(chosen.address.ip(), chosen.address.port()), master.configEpoch);
        if (state.simulatedFailures.contains(SimulatedFailure.CRASH_AFTER_PROMOTION)) {
            state.actions.crash();
            return;
        }
        events.warn("+failover-state-reconf-slaves", master);
        HelloRule.callReconfigScript(state, scripts, master, "leader", master.address, chosen.address);
        contacts.greetSoon(master);
    }

    private void sendReplicas(MonitoredMaster master) {
        KnownReplica next = master.promoted;
        if (next != null) {
            long onTheirWay = master.replicas.values().stream()
                    .filter(KnownReplica::isOnItsWay)
                    .count();
            for (KnownReplica replica : master.replicas.values()) {
                if (onTheirWay >= master.parallelSyncs) {
                    break;
                }
                if (!replica.promoted && !replica.reconfDone && send(replica, next)) {
                    onTheirWay++;
                }
            }
        }
        endIfDone(master);
    }

    private boolean send(KnownReplica replica, KnownReplica next) {
        if (replica.reconfSent && state.nowMs() - replica.reconfSentMs > state.time(Name.SLAVE_RECONF_TIMEOUT)) {
            events.note("-slave-reconf-sent-timeout", replica);
            replica.reconfSent = false;
            replica.reconfDone = true; // send the command again, but stop waiting for it
        }
        if (replica.isOnItsWay() || replica.link.disconnected) {
            return false;
        }
        if (!contacts.follow(replica, next.address)) {
            replica.reconfDone = true;
            return false;
        }
        replica.reconfSent = true;
        replica.reconfSentMs = state.nowMs();
        events.note("+slave-reconf-sent", replica);
        return true;
    }


    private void endIfDone(MonitoredMaster master) {
        KnownReplica next = master.promoted;
        if (next == null || next.subjectivelyDown) {
            return;
        }
        boolean late = takesTooLong(master);
        boolean done = master.replicas.values().stream()
                .allMatch(replica -> replica.promoted || replica.reconfDone || replica.subjectivelyDown);
        if (late) {
            events.warn("+failover-end-for-timeout", master);
        }
        if (done || late) {
            events.warn("+failover-end", master);
            master.go(FailoverState.UPDATE_CONFIG, state.nowMs());
        }
        if (late) {
            sendTheRest(master, next);
        }
    }

    private void sendTheRest(MonitoredMaster master, KnownReplica next) {
        for (KnownReplica replica : master.replicas.values()) {
            boolean told = replica.promoted || replica.reconfDone || replica.reconfSent;
            if (!told && !replica.link.disconnected && contacts.follow(replica, next.address)) {
                events.note("+slave-reconf-sent-be", replica);
                replica.reconfSent = true;
            }
        }
    }

    void update(MonitoredMaster master) {
        InstanceAddress next = master.promoted == null ? master.address : master.promoted.address;
        events.warn("+switch-master", master, state.switched(master, master.address, next));
        try {
            roster.switchTo(master, next.hostname(), next.port());
        } catch (RefusedInstance e) {
            assert !e.text().isEmpty() : "the host name does not resolve; the next check retries";
        }
    }
}
