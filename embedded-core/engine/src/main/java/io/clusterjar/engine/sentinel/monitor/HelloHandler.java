package io.clusterjar.engine.sentinel.monitor;

import io.clusterjar.engine.config.InjectedBug;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;

/** Processes hello messages: discovers sentinels and adopts newer epochs and configurations. */
final class HelloHandler {
    private final SentinelState state;
    private final SentinelEvents events;
    private final InstanceRegistry registry;
    private final LeaderElection election;
    private final ScriptQueue scripts;

    HelloHandler(
            SentinelState state,
            SentinelEvents events,
            InstanceRegistry registry,
            LeaderElection election,
            ScriptQueue scripts) {
        this.state = state;
        this.events = events;
        this.registry = registry;
        this.election = election;
        this.scripts = scripts;
    }

    void onHello(String text) {
        HelloMessage hello = HelloMessage.parse(text);
        MonitoredMaster master = hello == null ? null : state.masters.get(hello.master());
        if (hello == null || master == null) {
            return;
        }
        KnownSentinel sender = master.sentinels.get(hello.id());
        if (sender == null || !isAt(sender, hello)) {
            sender = register(master, hello);
        }
        if (hello.currentEpoch() > state.currentEpoch) {
            election.advanceEpoch(master, hello.currentEpoch());
        }
        if (sender != null) {
            if (master.configEpoch < hello.configEpoch() || state.hasBug(InjectedBug.SENTINEL_ACCEPTS_STALE_HELLO)) {
                adoptConfig(master, sender, hello);
            }
            sender.lastHelloMs = state.nowMs();
        }
    }

    private boolean isAt(KnownSentinel sentinel, HelloMessage hello) {
        return hello.port() == sentinel.address.port()
                && (sentinel.address.ip().equals(hello.host())
                        || sentinel.address.hostname().equalsIgnoreCase(hello.host())
                        || state.matchesHost(sentinel.address, hello.host()));
    }

    /** Registers a sentinel that is new or has changed its address. */
    private @Nullable KnownSentinel register(MonitoredMaster master, HelloMessage hello) {
        boolean moved = registry.removeSentinel(master, hello.id());
        if (moved) {
            events.notice(
                    "+sentinel-address-switch",
                    events.describe(master) + " ip " + hello.host() + " port " + hello.port() + " for " + hello.id());
        } else {
            removeAddressConflict(master, hello);
        }
        KnownSentinel sentinel;
        try {
            sentinel = registry.addSentinel(master, hello.id(), hello.host(), hello.port());
        } catch (InvalidInstanceException _) {
            return null; // invalid or unresolvable address
        }
        if (moved) {
            updateAddressInAllMasters(sentinel);
        } else {
            events.notice("+sentinel", sentinel);
        }
        state.save();
        return sentinel;
    }

    /** Removes any other sentinel that is registered at the sender's address. */
    private void removeAddressConflict(MonitoredMaster master, HelloMessage hello) {
        String ip = state.resolve(hello.host());
        KnownSentinel other = registry.sentinelAt(
                master, new InstanceAddress(hello.host(), ip == null ? hello.host() : ip, hello.port()));
        if (other != null) {
            events.notice("+sentinel-invalid-addr", other);
            for (MonitoredMaster each : new ArrayList<>(state.masters.values())) {
                registry.removeSentinel(each, other.name);
            }
        }
    }

    private void updateAddressInAllMasters(KnownSentinel moved) {
        int others = 0;
        for (MonitoredMaster master : state.masters.values()) {
            KnownSentinel same = master.sentinels.get(moved.name);
            if (same != null) {
                same.link.close();
                if (same != moved) {
                    same.address = moved.address;
                    others++;
                }
            }
        }
        if (others > 0) {
            events.notice(
                    "+sentinel-address-update",
                    events.describe(moved) + " " + others + " additional matching instances");
        }
    }

    /** Adopts the sender's newer configuration. */
    private void adoptConfig(MonitoredMaster master, KnownSentinel sender, HelloMessage hello) {
        master.configEpoch = hello.configEpoch();
        if (hello.masterPort() == master.address.port() && state.matchesHost(master.address, hello.masterHost())) {
            return;
        }
        events.warn("+config-update-from", sender);
        InstanceAddress previous = master.address;
        events.warn(
                "+switch-master",
                master,
                master.name + " " + state.announcedHost(previous) + " " + previous.port() + " " + hello.masterHost()
                        + " " + hello.masterPort());
        try {
            registry.switchTo(master, hello.masterHost(), hello.masterPort());
        } catch (InvalidInstanceException _) {
            return; // unresolvable: keep monitoring the old address
        }
        callReconfigScript(state, scripts, master, "observer", previous, master.address);
    }

    static void callReconfigScript(
            SentinelState state,
            ScriptQueue scripts,
            MonitoredMaster master,
            String role,
            InstanceAddress from,
            InstanceAddress to) {
        if (master.reconfigScript != null) {
            scripts.schedule(
                    master.reconfigScript,
                    master.name,
                    role,
                    "start",
                    state.announcedHost(from),
                    Integer.toString(from.port()),
                    state.announcedHost(to),
                    Integer.toString(to.port()));
        }
    }
}
