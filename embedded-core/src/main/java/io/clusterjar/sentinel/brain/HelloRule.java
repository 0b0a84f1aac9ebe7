package io.clusterjar.sentinel.brain;

import io.clusterjar.config.Flaw;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;

/** Processes hello messages: discovers sentinels and adopts newer epochs and configurations. */
final class HelloRule {
    private final SentinelState state;
    private final Events events;
    private final Roster roster;
    private final Ballots ballots;
    private final Scripts scripts;

    HelloRule(SentinelState state, Events events, Roster roster, Ballots ballots, Scripts scripts) {
        this.state = state;
        this.events = events;
        this.roster = roster;
        this.ballots = ballots;
        this.scripts = scripts;
    }

    void onHello(String text) {
        Hello hello = Hello.parse(text);
        MonitoredMaster master = hello == null ? null : state.masters.get(hello.master());
        if (hello == null || master == null) {
            return;
        }
        KnownSentinel sender = master.sentinels.get(hello.id());
        if (sender == null || !isAt(sender, hello)) {
            sender = meet(master, hello);
        }
        if (hello.currentEpoch() > state.currentEpoch) {
            ballots.reach(master, hello.currentEpoch());
        }
        if (sender != null) {
            if (master.configEpoch < hello.configEpoch() || state.has(Flaw.SENTINEL_BELIEVES_EVERY_HELLO)) {
                adopt(master, sender, hello);
            }
            sender.lastHelloMs = state.nowMs();
        }
    }

    private boolean isAt(KnownSentinel sentinel, Hello hello) {
        return hello.port() == sentinel.address.port()
                && (sentinel.address.ip().equals(hello.host())
                        || sentinel.address.hostname().equalsIgnoreCase(hello.host())
                        || state.leadsTo(sentinel.address, hello.host()));
    }

    /** Registers a sentinel that is new or has changed its address. */
    private @Nullable KnownSentinel meet(MonitoredMaster master, Hello hello) {
        boolean moved = roster.removeSentinel(master, hello.id());
        if (moved) {
            events.note(
                    "+sentinel-address-switch",
                    events.name(master) + " ip " + hello.host() + " port " + hello.port() + " for " + hello.id());
        } else {
            replaceWhoWasThere(master, hello);
        }
        KnownSentinel sentinel;
        try {
            sentinel = roster.addSentinel(master, hello.id(), hello.host(), hello.port());
        } catch (RefusedInstance e) {
            return null; // invalid or unresolvable address
        }
        if (moved) {
            moveEverywhere(sentinel);
        } else {
            events.note("+sentinel", sentinel);
        }
        state.save();
        return sentinel;
    }

    /** Removes any other sentinel that is registered at the sender's address. */
    private void replaceWhoWasThere(MonitoredMaster master, Hello hello) {
        String ip = state.resolve(hello.host());
        KnownSentinel other = roster.sentinelAt(
                master, new InstanceAddress(hello.host(), ip == null ? hello.host() : ip, hello.port()));
        if (other != null) {
            events.note("+sentinel-invalid-addr", other);
            for (MonitoredMaster each : new ArrayList<>(state.masters.values())) {
                roster.removeSentinel(each, other.name);
            }
        }
    }

    private void moveEverywhere(KnownSentinel moved) {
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
            events.note(
                    "+sentinel-address-update", events.name(moved) + " " + others + " additional matching instances");
        }
    }

    /** Adopts the sender's newer configuration. */
    private void adopt(MonitoredMaster master, KnownSentinel sender, Hello hello) {
        master.configEpoch = hello.configEpoch();
        if (hello.masterPort() == master.address.port() && state.leadsTo(master.address, hello.masterHost())) {
            return;
        }
        events.warn("+config-update-from", sender);
        InstanceAddress before = master.address;
        events.warn(
                "+switch-master",
                master,
                master.name + " " + state.shown(before) + " " + before.port() + " " + hello.masterHost() + " "
                        + hello.masterPort());
        try {
            roster.switchTo(master, hello.masterHost(), hello.masterPort());
        } catch (RefusedInstance e) {
            return; // unresolvable: keep monitoring the old address
        }
        callReconfigScript(state, scripts, master, "observer", before, master.address);
    }

    static void callReconfigScript(
            SentinelState state,
            Scripts scripts,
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
                    state.shown(from),
                    Integer.toString(from.port()),
                    state.shown(to),
                    Integer.toString(to.port()));
        }
    }
}
