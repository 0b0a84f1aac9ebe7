package io.clusterjar.engine.sentinel.monitor;

import java.util.ArrayList;
import java.util.List;

/** The fields that {@code SENTINEL MASTER}, {@code REPLICAS} and {@code SENTINELS} report for an instance. */
final class InstanceReport {
    private final SentinelState state;
    private final long nowMs;
    private final List<String> out = new ArrayList<>();

    InstanceReport(SentinelState state) {
        this.state = state;
        nowMs = state.nowMs();
    }

    private void add(String name, String value) {
        out.add(name);
        out.add(value);
    }

    private void add(String name, long value) {
        add(name, Long.toString(value));
    }

    /** Returns alternating field names and values. */
    List<String> of(MonitoredInstance instance) {
        InstanceLink link = instance.link;
        add("name", instance.name);
        add("ip", state.announcedHost(instance.address));
        add("port", instance.address.port());
        add("runid", instance.runId == null ? "" : instance.runId);
        add("flags", flags(instance));
        add("link-pending-commands", link.pending());
        add("link-refcount", link.refCount);
        if (instance instanceof MonitoredMaster master && master.failoverInProgress) {
            add("failover-state", master.state.toString());
        }
        add("last-ping-sent", link.pingPendingSinceMs == 0 ? 0 : nowMs - link.pingPendingSinceMs);
        add("last-ok-ping-reply", nowMs - link.lastValidReplyMs);
        add("last-ping-reply", nowMs - link.lastReplyMs);
        if (instance.subjectivelyDown) {
            add("s-down-time", nowMs - instance.subjectivelyDownSinceMs);
        }
        if (instance instanceof MonitoredMaster master && master.objectivelyDown) {
            add("o-down-time", nowMs - master.objectivelyDownSinceMs);
        }
        add("down-after-milliseconds", instance.downAfterMs);
        if (instance instanceof MonitoredServer redis) {
            add("info-refresh", redis.infoMs == 0 ? 0 : nowMs - redis.infoMs);
            add("role-reported", redis.reportedRole.toString());
            add("role-reported-time", nowMs - redis.reportedRoleSinceMs);
        }
        switch (instance) {
            case MonitoredMaster master -> addMaster(master);
            case KnownReplica replica -> addReplica(replica);
            case KnownSentinel sentinel -> {
                add("last-hello-message", nowMs - sentinel.lastHelloMs);
                add("voted-leader", sentinel.leader == null ? "?" : sentinel.leader);
                add("voted-leader-epoch", sentinel.leaderEpoch);
            }
        }
        return out;
    }

    private void addMaster(MonitoredMaster master) {
        add("config-epoch", master.configEpoch);
        add("num-slaves", master.replicas.size());
        add("num-other-sentinels", master.sentinels.size());
        add("quorum", master.quorum);
        add("failover-timeout", master.failoverTimeoutMs);
        add("parallel-syncs", master.parallelSyncs);
        if (master.notificationScript != null) {
            add("notification-script", master.notificationScript);
        }
        if (master.reconfigScript != null) {
            add("client-reconfig-script", master.reconfigScript);
        }
    }

    private void addReplica(KnownReplica replica) {
        add("master-link-down-time", replica.masterLinkDownMs);
        add("master-link-status", replica.masterLinkUp ? "ok" : "err");
        add("master-host", replica.reportedMasterHost == null ? "?" : replica.reportedMasterHost);
        add("master-port", replica.reportedMasterPort);
        add("slave-priority", replica.priority);
        add("slave-repl-offset", replica.offset);
        add("replica-announced", replica.announced ? 1 : 0);
    }

    private static String flags(MonitoredInstance instance) {
        MonitoredMaster master = instance instanceof MonitoredMaster matched ? matched : null;
        KnownReplica replica = instance instanceof KnownReplica matched ? matched : null;
        List<String> flags = new ArrayList<>();
        flag(flags, "s_down", instance.subjectivelyDown);
        flag(flags, "o_down", master != null && master.objectivelyDown);
        flag(flags, instance.type(), true);
        flag(flags, "disconnected", instance.link.disconnected);
        flag(flags, "master_down", instance instanceof KnownSentinel sentinel && sentinel.reportsMasterDown);
        flag(flags, "failover_in_progress", master != null && master.failoverInProgress);
        if (replica != null) {
            flag(flags, "promoted", replica.promoted);
            flag(flags, "reconf_sent", replica.reconfSent);
            flag(flags, "reconf_inprog", replica.reconfInProgress);
            flag(flags, "reconf_done", replica.reconfDone);
        }
        flag(flags, "force_failover", master != null && master.forced);
        flag(flags, "script_kill_sent", instance.scriptKillSent);
        flag(flags, "master_reboot", master != null && master.rebooted);
        return String.join(",", flags);
    }

    private static void flag(List<String> flags, String name, boolean set) {
        if (set) {
            flags.add(name);
        }
    }
}
