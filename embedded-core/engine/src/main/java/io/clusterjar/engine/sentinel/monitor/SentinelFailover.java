package io.clusterjar.engine.sentinel.monitor;

import io.clusterjar.engine.sentinel.monitor.SentinelState.SimulatedFailure;
import io.clusterjar.engine.sentinel.monitor.SentinelTimings.Timing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The failover state machine. The elected leader selects a replica, promotes it, reconfigures the other replicas and
 * switches to the new master ({@code sentinelFailoverStateMachine}).
 */
final class SentinelFailover {
    private static final int PING_PERIODS_VALID = 5;
    private static final int INFO_PERIODS_VALID = 3;
    private static final int MAX_LINK_DOWN_PERIODS = 10;

    /** Orders by lowest priority value, highest offset and lowest run ID. A missing run ID sorts last. */
    private static final Comparator<KnownReplica> REPLICA_ORDER = Comparator.<KnownReplica>comparingInt(
                    replica -> replica.priority)
            .thenComparing(Comparator.<KnownReplica>comparingLong(replica -> replica.offset)
                    .reversed())
            .thenComparing(replica -> replica.runId, Comparator.nullsLast(String.CASE_INSENSITIVE_ORDER));

    private final SentinelState state;
    private final SentinelEvents events;
    private final ScriptQueue scripts;
    private final InstanceRegistry registry;
    private final LeaderElection election;
    private final LinkManager linkManager;

    SentinelFailover(
            SentinelState state,
            SentinelEvents events,
            ScriptQueue scripts,
            InstanceRegistry registry,
            LeaderElection election,
            LinkManager linkManager) {
        this.state = state;
        this.events = events;
        this.scripts = scripts;
        this.registry = registry;
        this.election = election;
        this.linkManager = linkManager;
    }

    /** Starts a failover if the master is ODOWN and there was no recent attempt. Returns true if it started one. */
    boolean startIfNeeded(MonitoredMaster master) {
        if (!master.objectivelyDown
                || master.failoverInProgress
                || state.nowMs() - master.failoverStartMs < master.failoverTimeoutMs * 2) {
            return false;
        }
        start(master);
        return true;
    }

    void start(MonitoredMaster master) {
        master.failoverInProgress = true;
        state.currentEpoch++;
        master.failoverEpoch = state.currentEpoch;
        events.warn("+new-epoch", master, Long.toString(state.currentEpoch));
        events.warn("+try-failover", master);
        master.failoverStartMs = state.jitteredNowMs();
        master.setFailoverState(FailoverState.WAIT_START, state.nowMs());
    }

    void advance(MonitoredMaster master) {
        if (master.failoverInProgress) {
            switch (master.state) {
                case WAIT_START -> waitForElection(master);
                case SELECT_SLAVE -> selectReplica(master);
                case SEND_SLAVEOF_NOONE -> promote(master);
                case WAIT_PROMOTION -> {
                    if (isTimedOut(master)) {
                        abort(master, "-failover-abort-slave-timeout");
                    }
                }
                case RECONF_SLAVES -> reconfigureReplicas(master);
                case NONE, UPDATE_CONFIG -> {}
            }
        }
    }

    private boolean isTimedOut(MonitoredMaster master) {
        return state.nowMs() - master.stateSinceMs > master.failoverTimeoutMs;
    }

    private void abort(MonitoredMaster master, String reason) {
        events.warn(reason, master);
        master.failoverInProgress = false;
        master.forced = false;
        master.coordinated = false;
        master.setFailoverState(FailoverState.NONE, state.nowMs());
        if (master.promoted != null) {
            master.promoted.promoted = false;
            master.promoted = null;
        }
    }

    private void waitForElection(MonitoredMaster master) {
        String leader = election.electLeader(master, master.failoverEpoch);
        boolean isLeader = leader != null && leader.equalsIgnoreCase(state.id);
        if (!isLeader && !master.forced) {
            long timeoutMs = Math.min(state.time(Timing.ELECTION_TIMEOUT), master.failoverTimeoutMs);
            if (state.nowMs() - master.failoverStartMs > timeoutMs) {
                abort(master, "-failover-abort-not-elected");
            }
            return;
        }
        events.warn("+elected-leader", master);
        state.trace.onLeader(master.name, master.failoverEpoch, !isLeader);
        if (state.simulatedFailures.contains(SimulatedFailure.CRASH_AFTER_ELECTION)) {
            state.actions.crash();
            return;
        }
        master.setFailoverState(FailoverState.SELECT_SLAVE, state.nowMs());
        events.warn("+failover-state-select-slave", master);
    }

    private void selectReplica(MonitoredMaster master) {
        KnownReplica selected = bestReplica(master);
        if (selected == null) {
            abort(master, "-failover-abort-no-good-slave");
            return;
        }
        events.warn("+selected-slave", selected);
        selected.promoted = true;
        master.promoted = selected;
        master.setFailoverState(FailoverState.SEND_SLAVEOF_NOONE, state.nowMs());
        events.notice("+failover-state-send-slaveof-noone", selected);
    }

    /**
     * Returns the best replica that is reachable, has a recent {@code INFO} and was not disconnected from its master
     * for too long, or null ({@code sentinelSelectSlave}).
     */
    @Nullable
    KnownReplica bestReplica(MonitoredMaster master) {
        long nowMs = state.nowMs();
        long masterDownMs = master.subjectivelyDown ? nowMs - master.subjectivelyDownSinceMs : 0;
        long maxLinkDownMs = masterDownMs + master.downAfterMs * MAX_LINK_DOWN_PERIODS;
        long maxInfoAgeMs = master.subjectivelyDown
                ? state.time(Timing.PING_PERIOD) * PING_PERIODS_VALID
                : state.time(Timing.INFO_PERIOD) * INFO_PERIODS_VALID;
        List<KnownReplica> candidates = new ArrayList<>();
        for (KnownReplica replica : master.replicas.values()) {
            if (!replica.subjectivelyDown
                    && !replica.link.disconnected
                    && nowMs - replica.link.lastValidReplyMs <= state.time(Timing.PING_PERIOD) * PING_PERIODS_VALID
                    && replica.priority != 0
                    && nowMs - replica.infoMs <= maxInfoAgeMs
                    && replica.masterLinkDownMs <= maxLinkDownMs) {
                candidates.add(replica);
            }
        }
        return candidates.stream().min(REPLICA_ORDER).orElse(null);
    }

    private void promote(MonitoredMaster master) {
        KnownReplica selected = master.promoted;
        if (selected == null || selected.link.disconnected) {
            if (isTimedOut(master)) {
                abort(master, "-failover-abort-slave-timeout");
            }
            return;
        }
        if (master.coordinated) {
            long elapsedMs = state.nowMs() - master.stateSinceMs;
            linkManager.handOver(master, selected, Math.max(1, master.failoverTimeoutMs - elapsedMs));
        } else {
            linkManager.promote(selected);
        }
        events.notice("+failover-state-wait-promotion", selected);
        master.setFailoverState(FailoverState.WAIT_PROMOTION, state.nowMs());
    }

    /** Handles the selected replica's report that it is a master. Its address becomes the newest configuration. */
    void onPromoted(MonitoredMaster master, KnownReplica selected) {
        master.configEpoch = master.failoverEpoch;
        master.setFailoverState(FailoverState.RECONF_SLAVES, state.nowMs());
        state.save();
        events.warn("+promoted-slave", selected);
        state.trace.onPromoted(
                master.name,
                InstanceAddress.format(selected.address.ip(), selected.address.port()),
                master.configEpoch);
        if (state.simulatedFailures.contains(SimulatedFailure.CRASH_AFTER_PROMOTION)) {
            state.actions.crash();
            return;
        }
        events.warn("+failover-state-reconf-slaves", master);
        HelloHandler.callReconfigScript(state, scripts, master, "leader", master.address, selected.address);
        if (master.coordinated) {
            linkManager.finishHandover(selected);
            linkManager.finishHandover(master);
        }
        linkManager.forceHello(master);
    }

    /**
     * The timer run that ends a failover also closes the connections, so Redis never sends the commands of that run. It
     * only logs their events. Such a replica follows the old master until {@code +fix-slave-config}.
     */
    private void reconfigureReplicas(MonitoredMaster master) {
        KnownReplica newMaster = master.promoted;
        if (newMaster == null) {
            return;
        }
        long inProgress = master.replicas.values().stream()
                .filter(KnownReplica::isReconfiguring)
                .count();
        List<KnownReplica> queued = new ArrayList<>();
        for (KnownReplica replica : master.replicas.values()) {
            if (inProgress + queued.size() >= master.parallelSyncs) {
                break;
            }
            if (!replica.promoted && !replica.reconfDone && startReconfiguration(replica, newMaster)) {
                queued.add(replica);
            }
        }
        endIfDone(master, newMaster);
        if (master.state != FailoverState.UPDATE_CONFIG) {
            queued.forEach(replica -> linkManager.replicateFrom(replica, newMaster.address));
        }
    }

    /** Returns true if the replica is due for {@code SLAVEOF}. */
    private boolean startReconfiguration(KnownReplica replica, KnownReplica newMaster) {
        if (replica.reconfSent && state.nowMs() - replica.reconfSentMs > state.time(Timing.SLAVE_RECONF_TIMEOUT)) {
            events.notice("-slave-reconf-sent-timeout", replica);
            replica.reconfSent = false;
            replica.reconfDone = true; // send the command again, but stop waiting for it
        }
        if (replica.isReconfiguring() || replica.link.disconnected) {
            return false;
        }
        if (replica.address.hasSameIpAndPort(newMaster.address)) { // the new master under another name
            replica.reconfDone = true;
            return false;
        }
        replica.reconfSent = true;
        replica.reconfSentMs = state.nowMs();
        events.notice("+slave-reconf-sent", replica);
        return true;
    }

    private void endIfDone(MonitoredMaster master, KnownReplica newMaster) {
        if (newMaster.subjectivelyDown) {
            return;
        }
        boolean timedOut = isTimedOut(master);
        boolean done = master.replicas.values().stream()
                .allMatch(replica -> replica.promoted || replica.reconfDone || replica.subjectivelyDown);
        if (timedOut) {
            events.warn("+failover-end-for-timeout", master);
        }
        if (done || timedOut) {
            events.warn("+failover-end", master);
            master.setFailoverState(FailoverState.UPDATE_CONFIG, state.nowMs());
        }
        if (timedOut) {
            logRemaining(master, newMaster);
        }
    }

    private void logRemaining(MonitoredMaster master, KnownReplica newMaster) {
        for (KnownReplica replica : master.replicas.values()) {
            boolean handled = replica.promoted || replica.reconfDone || replica.reconfSent;
            if (!handled && !replica.link.disconnected && !replica.address.hasSameIpAndPort(newMaster.address)) {
                events.notice("+slave-reconf-sent-be", replica);
            }
        }
    }

    void switchToPromoted(MonitoredMaster master) {
        InstanceAddress newMaster = master.promoted == null ? master.address : master.promoted.address;
        events.warn("+switch-master", master, state.switchMasterMessage(master, master.address, newMaster));
        try {
            registry.switchTo(master, newMaster.hostname(), newMaster.port());
        } catch (InvalidInstanceException e) {
            assert !e.text().isEmpty() : "the host name does not resolve; the next check retries";
        }
    }
}
