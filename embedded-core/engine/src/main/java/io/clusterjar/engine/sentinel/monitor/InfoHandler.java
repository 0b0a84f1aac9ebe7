package io.clusterjar.engine.sentinel.monitor;

import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.sentinel.monitor.MonitoredServer.Role;
import io.clusterjar.engine.sentinel.monitor.SentinelTimings.Timing;

/** Processes the {@code INFO} replies of masters and replicas ({@code sentinelRefreshInstanceInfo}). */
final class InfoHandler {
    private static final String LINE_END = "\r\n";
    /** First letters of the relevant fields. {@code INFO} is frequent, so other lines are skipped without parsing. */
    private static final String FIRST_LETTERS = "mrs";

    private static final int ID_LENGTH = 40;
    private static final int PUBLISH_PERIODS_TO_WAIT = 4;

    private final SentinelState state;
    private final SentinelEvents events;
    private final InstanceRegistry registry;
    private final LinkManager linkManager;
    private final SentinelFailover failover;

    InfoHandler(
            SentinelState state,
            SentinelEvents events,
            InstanceRegistry registry,
            LinkManager linkManager,
            SentinelFailover failover) {
        this.state = state;
        this.events = events;
        this.registry = registry;
        this.linkManager = linkManager;
        this.failover = failover;
    }

    void onInfo(MonitoredServer instance, String info) {
        long nowMs = state.nowMs();
        instance.info = info;
        instance.masterLinkDownMs = 0;
        Role role = Role.UNKNOWN;
        int end;
        for (int at = 0; at < info.length(); at = end + LINE_END.length()) {
            int found = info.indexOf(LINE_END, at);
            end = found < 0 ? info.length() : found;
            int colon = FIRST_LETTERS.indexOf(info.charAt(at)) < 0 ? -1 : info.indexOf(':', at);
            if (colon > at && colon < end) {
                role = parseField(instance, info.substring(at, colon), info.substring(colon + 1, end), role);
            }
        }
        instance.infoMs = nowMs;
        instance.reportedLinkDown = instance.masterLinkDownMs != 0;
        if (role != instance.reportedRole) {
            onRoleChange(instance, role);
        }
        if (!state.tilt && instance instanceof KnownReplica replica) {
            reconcile(replica, role);
        }
    }

    /** Parses one field and returns the role known so far. */
    private Role parseField(MonitoredServer instance, String name, String value, Role role) {
        if (instance instanceof MonitoredMaster master && isReplicaLine(name)) {
            registerReplica(master, value);
            return role;
        }
        switch (name) {
            case "run_id" -> parseRunId(instance, value);
            case "master_link_down_since_seconds" -> instance.masterLinkDownMs = parseSigned(value) * 1000;
            case "role" -> {
                return value.startsWith("master") ? Role.MASTER : value.startsWith("slave") ? Role.REPLICA : role;
            }
            default -> {
                if (role == Role.REPLICA) {
                    parseReplicaField(instance, name, value);
                }
            }
        }
        return role;
    }

    private static boolean isReplicaLine(String name) {
        return name.length() > 5 && name.startsWith("slave") && Character.isDigit(name.charAt(5));
    }

    private static long parseSigned(String value) {
        return value.startsWith("-") ? -HelloMessage.parseDigits(value.substring(1)) : HelloMessage.parseDigits(value);
    }

    private void parseRunId(MonitoredServer instance, String value) {
        if (value.length() < ID_LENGTH) {
            return;
        }
        String id = value.substring(0, ID_LENGTH);
        if (instance.runId != null && !instance.runId.equals(id)) {
            events.notice("+reboot", instance);
            if (instance instanceof MonitoredMaster master && master.rebootDownAfterMs != 0) {
                master.rebooted = true;
                master.rebootedSinceMs = state.nowMs();
            }
        }
        instance.runId = id;
    }

    private void parseReplicaField(MonitoredServer replica, String name, String value) {
        switch (name) {
            case "master_host" -> {
                if (!value.equalsIgnoreCase(replica.reportedMasterHost)) {
                    replica.reportedMasterHost = value;
                    replica.reportedMasterSinceMs = state.nowMs();
                }
            }
            case "master_port" -> {
                int port = (int) Math.min(HelloMessage.parseDigits(value), InstanceAddress.MAX_PORT);
                if (port != replica.reportedMasterPort) {
                    replica.reportedMasterPort = port;
                    replica.reportedMasterSinceMs = state.nowMs();
                }
            }
            case "master_link_status" -> replica.masterLinkUp = value.equalsIgnoreCase("up");
            case "slave_priority" -> replica.priority = (int) HelloMessage.parseDigits(value);
            case "slave_repl_offset" -> replica.offset = HelloMessage.parseDigits(value);
            case "replica_announced" -> replica.announced = HelloMessage.parseDigits(value) != 0;
            default -> {}
        }
    }

    /** Registers the replica in {@code ip=..,port=..,..}, or in the old format {@code ip,port,..}. */
    private void registerReplica(MonitoredMaster master, String value) {
        String[] parts = value.split(",");
        if (parts.length < 2) {
            return;
        }
        String host = parts[0].substring(parts[0].indexOf('=') + 1);
        int port = (int) HelloMessage.parseDigits(parts[1].substring(parts[1].indexOf('=') + 1));
        KnownReplica known = registry.replicaAt(master, host, port);
        if (known != null) {
            // announce the replica's preferred host name
            known.address = new InstanceAddress(host, known.address.ip(), port);
        } else {
            try {
                events.notice("+slave", registry.addReplica(master, host, port));
                state.save();
            } catch (InvalidInstanceException e) {
                assert !e.text().isEmpty() : "the host name may not resolve; the next INFO retries";
            }
        }
    }

    /** Records a role change with its time, so that corrections can wait for a newer configuration to arrive. */
    private void onRoleChange(MonitoredServer instance, Role role) {
        instance.reportedRoleSinceMs = state.nowMs();
        instance.reportedRole = role;
        if (role == Role.REPLICA) {
            instance.reportedMasterSinceMs = state.nowMs();
        }
        Role expected = instance instanceof MonitoredMaster ? Role.MASTER : Role.REPLICA;
        events.notice(
                role == expected ? "+role-change" : "-role-change",
                events.describe(instance) + " new reported role is " + role);
    }

    private void reconcile(KnownReplica replica, Role role) {
        MonitoredMaster master = replica.master();
        if (role == Role.MASTER) {
            if (replica.promoted && master.failoverInProgress && master.state == FailoverState.WAIT_PROMOTION) {
                failover.onPromoted(master, replica);
            } else if (!state.hasBug(InjectedBug.SENTINEL_DOES_NOT_DEMOTE)) {
                convertToReplica(replica);
            }
        } else if (role == Role.REPLICA) {
            if (replica.reportedMasterPort != master.address.port() || !replicatesFromHost(master.address, replica)) {
                fixReplicaConfig(replica);
            }
            updateReconfProgress(replica);
        }
    }

    private boolean replicatesFromHost(InstanceAddress address, KnownReplica replica) {
        String host = replica.reportedMasterHost;
        return host != null && state.matchesHost(address, host);
    }

    /** Demotes a replica that reports the master role, such as a former master that has returned. */
    private void convertToReplica(KnownReplica replica) {
        long waitMs = state.time(Timing.PUBLISH_PERIOD) * PUBLISH_PERIODS_TO_WAIT;
        if (!replica.promoted && canReconfigure(replica, waitMs, replica.reportedRoleSinceMs)) {
            reconfigure(replica, "+convert-to-slave");
        }
    }

    /** Reconfigures a replica that replicates from the wrong master. */
    private void fixReplicaConfig(KnownReplica replica) {
        if (canReconfigure(replica, replica.master().failoverTimeoutMs, replica.reportedMasterSinceMs)) {
            reconfigure(replica, "+fix-slave-config");
        }
    }

    private void reconfigure(KnownReplica replica, String type) {
        if (linkManager.replicateFrom(replica, replica.master().address)) {
            events.notice(type, replica);
        }
    }

    /**
     * Returns true if the state has been stable for {@code waitMs}. Until then, this sentinel's view may be the stale
     * one.
     */
    private boolean canReconfigure(KnownReplica replica, long waitMs, long sinceMs) {
        long nowMs = state.nowMs();
        long downMs = replica.subjectivelyDownSinceMs;
        return replica.master().looksSane(nowMs, state.time(Timing.INFO_PERIOD))
                && (downMs == 0 || nowMs - downMs > waitMs)
                && nowMs - sinceMs > waitMs;
    }

    private void updateReconfProgress(KnownReplica replica) {
        KnownReplica newMaster = replica.master().promoted;
        if (replica.reconfSent
                && newMaster != null
                && replicatesFromHost(newMaster.address, replica)
                && replica.reportedMasterPort == newMaster.address.port()) {
            replica.reconfSent = false;
            replica.reconfInProgress = true;
            events.notice("+slave-reconf-inprog", replica);
        }
        if (replica.reconfInProgress && replica.masterLinkUp) {
            replica.reconfInProgress = false;
            replica.reconfDone = true;
            events.notice("+slave-reconf-done", replica);
        }
    }
}
