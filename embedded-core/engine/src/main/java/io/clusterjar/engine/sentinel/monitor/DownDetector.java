package io.clusterjar.engine.sentinel.monitor;

import io.clusterjar.engine.sentinel.monitor.SentinelTimings.Timing;

/** Marks instances as subjectively down (SDOWN) and masters as objectively down (ODOWN). */
final class DownDetector {
    static final int MAX_IDLE_PUBLISH_PERIODS = 3;

    private final SentinelState state;
    private final SentinelEvents events;

    DownDetector(SentinelState state, SentinelEvents events) {
        this.state = state;
        this.events = events;
    }

    /** Updates the SDOWN flag and closes unresponsive links. */
    void checkSubjectivelyDown(MonitoredInstance instance) {
        long nowMs = state.nowMs();
        long elapsedMs = instance.link.silenceMs(nowMs);
        closeIdleLinks(instance, nowMs);
        if (elapsedMs > instance.downAfterMs
                || instance instanceof MonitoredMaster master && isUnusableMaster(master, nowMs)) {
            if (!instance.subjectivelyDown) {
                events.warn("+sdown", instance);
                instance.subjectivelyDownSinceMs = nowMs;
                instance.subjectivelyDown = true;
            }
        } else if (instance.subjectivelyDown) {
            events.warn("-sdown", instance);
            instance.subjectivelyDown = false;
            instance.scriptKillSent = false;
        }
    }

    /**
     * Returns true if the master has reported the replica role for too long, or has rebooted and still does not serve.
     */
    private boolean isUnusableMaster(MonitoredMaster master, long nowMs) {
        return master.reportedRole == MonitoredServer.Role.REPLICA
                        && nowMs - master.reportedRoleSinceMs > master.downAfterMs + state.time(Timing.INFO_PERIOD) * 2
                || master.rebooted && nowMs - master.rebootedSinceMs > master.rebootDownAfterMs;
    }

    private void closeIdleLinks(MonitoredInstance instance, long nowMs) {
        InstanceLink link = instance.link;
        long minAgeMs = state.time(Timing.MIN_LINK_RECONNECT_PERIOD);
        long timeoutMs = instance.downAfterMs / 2;
        if (link.commands != null
                && nowMs - link.commandsSinceMs > minAgeMs
                && link.pingPendingSinceMs != 0
                && nowMs - link.pingPendingSinceMs > timeoutMs
                && nowMs - link.lastReplyMs > timeoutMs) {
            link.closeCommands();
        }
        if (link.pubSub != null
                && nowMs - link.pubSubSinceMs > minAgeMs
                && nowMs - link.lastMessageMs > state.time(Timing.PUBLISH_PERIOD) * MAX_IDLE_PUBLISH_PERIODS) {
            link.closePubSub();
        }
    }

    /** Updates the ODOWN flag. The sentinels' reports need not be simultaneous. */
    void checkObjectivelyDown(MonitoredMaster master) {
        int agreeing = 0;
        if (master.subjectivelyDown) {
            agreeing = 1;
            for (KnownSentinel sentinel : master.sentinels.values()) {
                agreeing += sentinel.reportsMasterDown ? 1 : 0;
            }
        }
        boolean down = master.subjectivelyDown && agreeing >= master.quorum;
        if (down && !master.objectivelyDown) {
            events.warn("+odown", master, events.describe(master) + " #quorum " + agreeing + "/" + master.quorum);
            master.objectivelyDown = true;
            master.objectivelyDownSinceMs = state.nowMs();
        } else if (!down && master.objectivelyDown) {
            events.warn("-odown", master);
            master.objectivelyDown = false;
        }
    }
}
