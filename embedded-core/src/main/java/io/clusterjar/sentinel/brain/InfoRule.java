package io.clusterjar.sentinel.brain;

import io.clusterjar.config.Flaw;
import io.clusterjar.sentinel.brain.RedisInstance.Role;
import io.clusterjar.sentinel.brain.SentinelTimes.Name;

/** Processes the {@code INFO} replies of masters and replicas ({@code sentinelRefreshInstanceInfo}). */
final class InfoRule {
    private static final String LINE_END = "\r\n";
    /** First letters of the relevant fields. {@code INFO} is frequent, so other lines are skipped without parsing. */
    private static final String FIRST_LETTERS = "mrs";

    private static final int ID_LENGTH = 40;
    private static final int PUBLISH_PERIODS_TO_WAIT = 4;

    private final SentinelState state;
    private final Events events;
    private final Roster roster;
    private final Contacts contacts;
    private final FailoverRule failover;

    InfoRule(SentinelState state, Events events, Roster roster, Contacts contacts, FailoverRule failover) {
        this.state = state;
        this.events = events;
        this.roster = roster;
        this.contacts = contacts;
        this.failover = failover;
    }

    void onInfo(RedisInstance instance, String info) {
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
                role = read(instance, info.substring(at, colon), info.substring(colon + 1, end), role);
            }
        }
        instance.infoMs = nowMs;
        instance.reportedLinkDown = instance.masterLinkDownMs != 0;
        if (role != instance.reportedRole) {
            noteRole(instance, role);
        }
        if (!state.tilt && instance instanceof KnownReplica replica) {
            act(replica, role);
        }
    }

    /** Parses one field and returns the role known so far. */
    private Role read(RedisInstance instance, String name, String value, Role role) {
        if (instance instanceof MonitoredMaster master && isReplicaLine(name)) {
            meetReplica(master, value);
            return role;
        }
        switch (name) {
            case "run_id" -> readId(instance, value);
            case "master_link_down_since_seconds" -> instance.masterLinkDownMs = signed(value) * 1000;
            case "role" -> {
                return value.startsWith("master") ? Role.MASTER : value.startsWith("slave") ? Role.REPLICA : role;
            }
            default -> {
                if (role == Role.REPLICA) {
                    readOfReplica(instance, name, value);
                }
            }
        }
        return role;
    }

    private static boolean isReplicaLine(String name) {
        return name.length() > 5 && name.startsWith("slave") && Character.isDigit(name.charAt(5));
    }

    private static long signed(String value) {
        return value.startsWith("-") ? -Hello.number(value.substring(1)) : Hello.number(value);
    }

    private void readId(RedisInstance instance, String value) {
        if (value.length() < ID_LENGTH) {
            return;
        }
        String id = value.substring(0, ID_LENGTH);
        if (instance.runId != null && !instance.runId.equals(id)) {
            events.note("+reboot", instance);
            if (instance instanceof MonitoredMaster master && master.rebootDownAfterMs != 0) {
                master.rebooted = true;
                master.rebootedSinceMs = state.nowMs();
            }
        }
        instance.runId = id;
    }

    private void readOfReplica(RedisInstance replica, String name, String value) {
        switch (name) {
            case "master_host" -> {
                if (!value.equalsIgnoreCase(replica.reportedMasterHost)) {
                    replica.reportedMasterHost = value;
                    replica.reportedMasterSinceMs = state.nowMs();
                }
            }
            case "master_port" -> {
                int port = (int) Math.min(Hello.number(value), InstanceAddress.MAX_PORT);
                if (port != replica.reportedMasterPort) {
                    replica.reportedMasterPort = port;
                    replica.reportedMasterSinceMs = state.nowMs();
                }
            }
            case "master_link_status" -> replica.masterLinkUp = value.equalsIgnoreCase("up");
            case "slave_priority" -> replica.priority = (int) Hello.number(value);
            case "slave_repl_offset" -> replica.offset = Hello.number(value);
            case "replica_announced" -> replica.announced = Hello.number(value) != 0;
            default -> {}
        }
    }

    /** Registers the replica in {@code ip=..,port=..,..}, or in the old format {@code ip,port,..}. */
    private void meetReplica(MonitoredMaster master, String value) {
        String[] parts = value.split(",");
        if (parts.length < 2) {
            return;
        }
        String host = parts[0].substring(parts[0].indexOf('=') + 1);
        int port = (int) Hello.number(parts[1].substring(parts[1].indexOf('=') + 1));
        KnownReplica known = roster.replicaAt(master, host, port);
        if (known != null) {
            // announce the replica's preferred host name
            known.address = new InstanceAddress(host, known.address.ip(), port);
        } else {
            try {
                events.note("+slave", roster.addReplica(master, host, port));
                state.save();
            } catch (RefusedInstance e) {
                assert !e.text().isEmpty() : "the host name may not resolve; the next INFO retries";
            }
        }
    }

    /** Records a role change with its time, so that corrections can wait for a newer configuration to arrive. */
    private void noteRole(RedisInstance instance, Role role) {
        instance.reportedRoleSinceMs = state.nowMs();
        instance.reportedRole = role;
        if (role == Role.REPLICA) {
            instance.reportedMasterSinceMs = state.nowMs();
        }
        Role expected = instance instanceof MonitoredMaster ? Role.MASTER : Role.REPLICA;
        events.note(
                role == expected ? "+role-change" : "-role-change",
                events.name(instance) + " new reported role is " + role);
    }

    private void act(KnownReplica replica, Role role) {
        MonitoredMaster master = replica.master();
        if (role == Role.MASTER) {
            if (replica.promoted && master.failoverInProgress && master.state == FailoverState.WAIT_PROMOTION) {
                failover.promoted(master, replica);
            } else if (!state.has(Flaw.SENTINEL_LEAVES_OLD_MASTERS)) {
                convert(replica);
            }
        } else if (role == Role.REPLICA) {
            if (replica.reportedMasterPort != master.address.port() || !leadsTo(master.address, replica)) {
                correct(replica);
            }
            followItsWay(replica);
        }
    }

    private boolean leadsTo(InstanceAddress address, KnownReplica replica) {
        String host = replica.reportedMasterHost;
        return host != null && state.leadsTo(address, host);
    }

    /** Demotes a replica that reports the master role, such as a former master that has returned. */
    private void convert(KnownReplica replica) {
        long waitMs = state.time(Name.PUBLISH_PERIOD) * PUBLISH_PERIODS_TO_WAIT;
        if (!replica.promoted && mayOrder(replica, waitMs, replica.reportedRoleSinceMs)) {
            order(replica, "+convert-to-slave");
        }
    }

    /** Reconfigures a replica that replicates from the wrong master. */
    private void correct(KnownReplica replica) {
        if (mayOrder(replica, replica.master().failoverTimeoutMs, replica.reportedMasterSinceMs)) {
            order(replica, "+fix-slave-config");
        }
    }

    private void order(KnownReplica replica, String type) {
        if (contacts.follow(replica, replica.master().address)) {
            events.note(type, replica);
        }
    }

    /**
     * Returns true if the state has been stable for {@code waitMs}. Until then, this sentinel's view may be the stale
     * one.
     */
    private boolean mayOrder(KnownReplica replica, long waitMs, long sinceMs) {
        long nowMs = state.nowMs();
        long downMs = replica.subjectivelyDownSinceMs;
        return replica.master().looksSane(nowMs, state.time(Name.INFO_PERIOD))
                && (downMs == 0 || nowMs - downMs > waitMs)
                && nowMs - sinceMs > waitMs;
    }

    private void followItsWay(KnownReplica replica) {
        KnownReplica next = replica.master().promoted;
        if (replica.reconfSent
                && next != null
                && leadsTo(next.address, replica)
                && replica.reportedMasterPort == next.address.port()) {
            replica.reconfSent = false;
            replica.reconfInProgress = true;
            events.note("+slave-reconf-inprog", replica);
        }
        if (replica.reconfInProgress && replica.masterLinkUp) {
            replica.reconfInProgress = false;
            replica.reconfDone = true;
            events.note("+slave-reconf-done", replica);
        }
    }
}
