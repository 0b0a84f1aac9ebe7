package io.clusterjar.engine.sentinel.monitor;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Adds, finds and removes monitored instances, and switches the address of a master. */
final class InstanceRegistry {
    private final SentinelState state;
    private final SentinelEvents events;

    InstanceRegistry(SentinelState state, SentinelEvents events) {
        this.state = state;
        this.events = events;
    }

    MonitoredMaster addMaster(String name, String hostname, int port, int quorum) {
        InstanceAddress address = state.resolveAddress(hostname, port, true);
        rejectDuplicate(state.masters, name, "Duplicate master name.");
        MonitoredMaster master = new MonitoredMaster(name, address, quorum, state.times, state.nowMs());
        state.masters.put(name, master);
        return master;
    }

    KnownReplica addReplica(MonitoredMaster master, String hostname, int port) {
        InstanceAddress address = state.resolveAddress(hostname, port, true);
        String name = InstanceAddress.format(state.announcedHost(address), port);
        rejectDuplicate(master.replicas, name, "Duplicate hostname and port for replica.");
        KnownReplica replica = new KnownReplica(name, address, master, state.nowMs());
        master.replicas.put(name, replica);
        return replica;
    }

    /** Adds a sentinel. It shares the link if another master already has the same sentinel. */
    KnownSentinel addSentinel(MonitoredMaster master, String id, String hostname, int port) {
        InstanceAddress address = state.resolveAddress(hostname, port, true);
        rejectDuplicate(master.sentinels, id, "Duplicate runid for sentinel.");
        KnownSentinel sentinel = new KnownSentinel(id, address, master, state.nowMs());
        master.sentinels.put(id, sentinel);
        for (MonitoredMaster other : state.masters.values()) {
            KnownSentinel same = other == master ? null : other.sentinels.get(id);
            if (same != null) {
                sentinel.link.release();
                sentinel.link = same.link;
                sentinel.link.refCount++;
                break;
            }
        }
        return sentinel;
    }

    private static void rejectDuplicate(Map<String, ?> others, String name, String reason) {
        if (others.containsKey(name)) {
            throw new InvalidInstanceException(reason);
        }
    }

    /** Finds a replica by address, even if it is registered under another name. */
    @Nullable
    KnownReplica replicaAt(MonitoredMaster master, String hostname, int port) {
        InstanceAddress address = tryResolve(hostname, port, false);
        if (address == null) {
            return null;
        }
        KnownReplica named = master.replicas.get(InstanceAddress.format(state.announcedHost(address), port));
        return named != null
                ? named
                : master.replicas.values().stream()
                        .filter(replica -> replica.address.hasSameIpAndPort(address))
                        .findFirst()
                        .orElse(null);
    }

    /** Returns true if the sentinel was known. */
    boolean removeSentinel(MonitoredMaster master, String id) {
        KnownSentinel removed = master.sentinels.remove(id);
        if (removed != null) {
            removed.release();
        }
        return removed != null;
    }

    @Nullable
    KnownSentinel sentinelAt(MonitoredMaster master, InstanceAddress address) {
        for (KnownSentinel sentinel : master.sentinels.values()) {
            if (sentinel.address.matchesIpOrHostname(address)) {
                return sentinel;
            }
        }
        return null;
    }

    private @Nullable InstanceAddress tryResolve(String hostname, int port, boolean allowUnresolved) {
        try {
            return state.resolveAddress(hostname, port, allowUnresolved);
        } catch (InvalidInstanceException _) {
            return null;
        }
    }

    @Nullable
    MonitoredMaster masterAt(String hostname, int port) {
        InstanceAddress address = tryResolve(hostname, port, true);
        for (MonitoredMaster master : state.masters.values()) {
            if (address != null && master.address.matchesIpOrHostname(address)) {
                return master;
            }
        }
        return null;
    }

    /** Switches the master to a new address. The old master and all other replicas become its replicas. */
    void switchTo(MonitoredMaster master, String hostname, int port) {
        InstanceAddress next = state.resolveAddress(hostname, port, false);
        List<InstanceAddress> replicas = new ArrayList<>();
        for (KnownReplica replica : master.replicas.values()) {
            if (!replica.address.hasSameIpAndPort(next)) {
                replicas.add(replica.address);
            }
        }
        if (!next.hasSameIpAndPort(master.address)) {
            replicas.add(master.address);
        }
        master.reset(false, state.nowMs());
        master.address = next;
        master.objectivelyDownSinceMs = 0;
        master.subjectivelyDownSinceMs = 0;
        for (InstanceAddress replica : replicas) {
            try {
                events.notice("+slave", addReplica(master, replica.hostname(), replica.port()));
            } catch (InvalidInstanceException e) {
                assert !e.text().isEmpty() : "the instance is a duplicate or does not resolve";
            }
        }
        state.trace.onMasterSwitched(master.name, InstanceAddress.format(next.ip(), next.port()), master.configEpoch);
        state.save();
    }
}
