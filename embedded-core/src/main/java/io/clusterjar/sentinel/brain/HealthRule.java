package io.clusterjar.sentinel.brain;

import io.clusterjar.sentinel.brain.SentinelTimes.Name;

/** Marks instances as subjectively down (SDOWN) and masters as objectively down (ODOWN). */
final class HealthRule {
    private static final int SILENT_PUBLISH_PERIODS = 3;

    private final SentinelState state;
    private final Events events;

    HealthRule(SentinelState state, Events events) {
        this.state = state;
        this.events = events;
    }

    /** Updates the SDOWN flag and closes unresponsive links. */
    void checkSubjectively(Instance instance) {
        long nowMs = state.nowMs();
        InstanceLink link = instance.link;
        long silentMs = link.unansweredSinceMs != 0
                ? nowMs - link.unansweredSinceMs
                : link.disconnected ? nowMs - link.lastValidReplyMs : 0;
        renewSilentLinks(instance, nowMs);
        if (silentMs > instance.downAfterMs
                || instance instanceof MonitoredMaster master && isNoMasterAnyMore(master, nowMs)) {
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
    private boolean isNoMasterAnyMore(MonitoredMaster master, long nowMs) {
        return master.reportedRole == RedisInstance.Role.REPLICA
                        && nowMs - master.reportedRoleSinceMs > master.downAfterMs + state.time(Name.INFO_PERIOD) * 2
                || master.rebooted && nowMs - master.rebootedSinceMs > master.rebootDownAfterMs;
    }

    private void renewSilentLinks(Instance instance, long nowMs) {
        InstanceLink link = instance.link;
        long leastAgeMs = state.time(Name.MIN_LINK_RECONNECT_PERIOD);
        long patienceMs = instance.downAfterMs / 2;
        if (link.commands != null
                && nowMs - link.commandsSinceMs > leastAgeMs
                && link.unansweredSinceMs != 0
                && nowMs - link.unansweredSinceMs > patienceMs
                && nowMs - link.lastReplyMs > patienceMs) {
            link.closeCommands();
        }
        if (link.messages != null
                && nowMs - link.messagesSinceMs > leastAgeMs
                && nowMs - link.lastMessageMs > state.time(Name.PUBLISH_PERIOD) * SILENT_PUBLISH_PERIODS) {
            link.closeMessages();
        }
    }

    /** Updates the ODOWN flag. The sentinels' reports need not be simultaneous. */
    void checkObjectively(MonitoredMaster master) {
        int agreeing = 0;
        if (master.subjectivelyDown) {
            agreeing = 1;
            for (KnownSentinel sentinel : master.sentinels.values()) {
                agreeing += sentinel.saysDown ? 1 : 0;
            }
        }
        boolean down = master.subjectivelyDown && agreeing >= master.quorum;
        if (down && !master.objectivelyDown) {
            events.warn("+odown", master, events.name(master) + " #quorum " + agreeing + "/" + master.quorum);
            master.objectivelyDown = true;
            master.objectivelyDownSinceMs = state.nowMs();
        } else if (!down && master.objectivelyDown) {
            events.warn("-odown", master);
            master.objectivelyDown = false;
        }
    }
}
