package io.clusterjar.engine.sentinel.monitor;

import io.clusterjar.engine.sentinel.monitor.MonitoredServer.Role;
import io.clusterjar.engine.sentinel.monitor.SentinelTimings.Timing;
import java.util.HashSet;
import java.util.Set;

/**
 * Decides when a sentinel allows idle time to be skipped. The state machine runs in heartbeat time, so a skip leaves
 * its pings, hello messages and TILT check unaffected. Timestamps that no heartbeat would have refreshed, such as the
 * start of an SDOWN, are moved back by the skipped time. Reports and decisions then see their true age.
 */
public final class SentinelSkipping {
    /** Caps configured timeouts, so that sums cannot overflow. No advance is this long. */
    private static final long MAX_TIMEOUT_MS = Long.MAX_VALUE / 16;

    private static final long NOT_NOW = 0;

    private final SentinelState state;
    private final ScriptQueue scripts;
    private long latestTimerMs;
    private long timersBehind;

    SentinelSkipping(SentinelState state, ScriptQueue scripts) {
        this.state = state;
        this.scripts = scripts;
    }

    /** After the wall clock was set back, heartbeats pause until it has caught up. That time must be played. */
    void onTimer() {
        if (state.lastTimerMs < latestTimerMs) {
            timersBehind++;
        } else {
            latestTimerMs = state.lastTimerMs;
        }
    }

    public long stateVersion() {
        return state.eventCount + timersBehind;
    }

    /** Covers the longest wait that emits no event, followed by a reconnection and a hello message. */
    public long settlingMs() {
        long waitMs = Math.max(time(Timing.MIN_LINK_RECONNECT_PERIOD), time(Timing.TILT_TRIGGER));
        waitMs = Math.max(waitMs, refreshPeriodMs());
        waitMs = Math.max(waitMs, time(Timing.ASK_PERIOD) * LeaderElection.ASK_PERIODS_VALID);
        waitMs = Math.max(waitMs, time(Timing.PUBLISH_PERIOD) * DownDetector.MAX_IDLE_PUBLISH_PERIODS);
        for (MonitoredMaster master : state.masters.values()) {
            waitMs = Math.max(waitMs, Math.min(master.downAfterMs, MAX_TIMEOUT_MS));
        }
        return waitMs + 2 * time(Timing.PING_PERIOD) + time(Timing.PUBLISH_PERIOD);
    }

    /** Returns the age beyond which no heartbeat is refreshing a timestamp. */
    private long refreshPeriodMs() {
        return Math.max(time(Timing.INFO_PERIOD), time(Timing.PUBLISH_PERIOD)) + 2 * time(Timing.PING_PERIOD);
    }

    private long time(Timing timing) {
        return Math.min(state.time(timing), MAX_TIMEOUT_MS);
    }

    /** Returns the time until the next deadline, or at most 0 if work is due or in progress. */
    public long idleForMs() {
        if (state.tilt && !state.masters.isEmpty()) { // without masters, TILT mode never ends and has no effect
            return NOT_NOW;
        }
        long idleMs = scripts.idleForMs();
        for (MonitoredMaster master : state.masters.values()) {
            if (master.failoverInProgress || isAboutToBeDown(master) || hasReplicaToReconfigure(master)) {
                return NOT_NOW;
            }
            if (master.objectivelyDown) {
                long retryDelayMs = Math.min(master.failoverTimeoutMs, MAX_TIMEOUT_MS) * 2;
                idleMs = Math.min(idleMs, master.failoverStartMs + retryDelayMs - state.nowMs());
            }
        }
        return idleMs;
    }

    private static boolean isAboutToBeDown(MonitoredMaster master) {
        return !master.subjectivelyDown && (master.rebooted || master.reportedRole == Role.REPLICA);
    }

    /** Returns true if a replica follows the wrong master, or none, and the sentinel is waiting to correct that. */
    private boolean hasReplicaToReconfigure(MonitoredMaster master) {
        if (master.subjectivelyDown) {
            return false;
        }
        for (KnownReplica replica : master.replicas.values()) {
            String host = replica.reportedMasterHost;
            boolean followsMaster = replica.reportedRole == Role.REPLICA
                    && replica.reportedMasterPort == master.address.port()
                    && host != null
                    && state.matchesHost(master.address, host);
            if (!followsMaster && !replica.subjectivelyDown) {
                return true;
            }
        }
        return false;
    }

    public void onSkipped(long skippedMs) {
        scripts.onSkipped(skippedMs);
        Aging aging = new Aging(skippedMs);
        for (MonitoredMaster master : state.masters.values()) {
            master.objectivelyDownSinceMs = aged(master.objectivelyDownSinceMs, skippedMs);
            master.rebootedSinceMs = aged(master.rebootedSinceMs, skippedMs);
            master.failoverStartMs = aged(master.failoverStartMs, skippedMs);
            master.stateSinceMs = aged(master.stateSinceMs, skippedMs);
            aging.apply(master);
            master.replicas.values().forEach(aging::apply);
            master.sentinels.values().forEach(aging::apply);
        }
    }

    /** Moves a timestamp back. The value 0 means "never" and is kept. */
    static long aged(long timeMs, long skippedMs) {
        return timeMs == 0 ? 0 : timeMs - skippedMs;
    }

    /** Applies one skip to the timestamps of instances. */
    private final class Aging {
        private final long skippedMs;
        private final long staleBeforeMs = state.nowMs() - refreshPeriodMs();
        private final boolean paused = state.lastTimerMs < staleBeforeMs;
        /** Masters share their links to other sentinels. */
        private final Set<InstanceLink> agedLinks = new HashSet<>();

        Aging(long skippedMs) {
            this.skippedMs = skippedMs;
        }

        void apply(MonitoredInstance instance) {
            instance.subjectivelyDownSinceMs = aged(instance.subjectivelyDownSinceMs, skippedMs);
            switch (instance) {
                case MonitoredServer server -> {
                    server.reportedRoleSinceMs = aged(server.reportedRoleSinceMs, skippedMs);
                    server.reportedMasterSinceMs = aged(server.reportedMasterSinceMs, skippedMs);
                }
                case KnownSentinel sentinel -> sentinel.lastHelloMs = agedIfStale(sentinel.lastHelloMs);
            }
            if (paused || instance.subjectivelyDown) {
                applyToUnresponsive(instance);
            }
        }

        private void applyToUnresponsive(MonitoredInstance instance) {
            if (instance instanceof MonitoredServer server) {
                server.infoMs = agedIfStale(server.infoMs);
            }
            InstanceLink link = instance.link;
            if (agedLinks.add(link)) {
                link.pingPendingSinceMs = agedIfStale(link.pingPendingSinceMs);
                link.lastValidReplyMs = agedIfStale(link.lastValidReplyMs);
                link.lastReplyMs = agedIfStale(link.lastReplyMs);
            }
        }

        private long agedIfStale(long timeMs) {
            return timeMs < staleBeforeMs ? aged(timeMs, skippedMs) : timeMs;
        }
    }
}
