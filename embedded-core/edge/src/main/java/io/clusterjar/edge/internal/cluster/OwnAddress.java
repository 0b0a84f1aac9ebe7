package io.clusterjar.edge.internal.cluster;

import io.clusterjar.edge.internal.monitor.MachineStatus;
import io.clusterjar.edge.internal.monitor.Reason;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.MachineLink;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.site.MachineRequests;
import io.clusterjar.engine.site.election.Presence;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.deployment.Server;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which address a machine announces: the entry of the peers at which its own nodes answer. Neither {@code bind}
 * nor the interfaces identify that address, because a host can have several, or be behind NAT. If its name resolves
 * differently on the other machines, it announces the address that they resolve. It keeps an address while its name has
 * that address and its nodes answer there. Loopback is never announced, and {@code cluster-announce-ip} takes
 * precedence. Used by one thread at a time.
 */
final class OwnAddress {
    /** The pause before a guess that has cost a timeout is dialled again. */
    private static final long GUESS_PAUSE_MS = 60_000;

    /** The time from which a failed attempt counts as a timeout. An unreachable host can be reported earlier. */
    private static final long SLOW_MS = 500;

    private final ClusterSettings settings;
    private final List<Server> nodes;
    private final NodeAccess access;
    /** Null in a deployment that the machines of a test share. */
    private final @Nullable MachineLink link;

    private final boolean isConfigured;
    private final boolean bindsOneIp;
    /** The time of each recent timeout. */
    private final Map<Address, Long> timedOutAtMs = new HashMap<>();

    private @Nullable Address announced;
    private boolean announcedIsOnThisHost;
    /** The address of this machine that another one has listed. */
    private @Nullable Address confirmed;

    private @Nullable Reason obstacle;
    private @Nullable Reason warning;
    private boolean mayJoin;
    private boolean isMember;
    private boolean hasRemotePeer;

    OwnAddress(ClusterSettings settings, List<Server> nodes, NodeAccess access) {
        this.settings = settings;
        this.nodes = nodes;
        this.access = access;
        ServerConfig config = nodes.getFirst().managedNode().definition().config();
        String configured = config.text(ConfigKey.CLUSTER_ANNOUNCE_IP);
        link = config.machineLink();
        isConfigured = !configured.isEmpty();
        bindsOneIp = configured.equals(config.text(ConfigKey.BIND));
    }

    /**
     * Looks for this machine, and announces the result. Call this before its nodes are admitted.
     *
     * @param observed where the last observation has found this machine, or null
     */
    void update(@Nullable Address observed) throws InterruptedException {
        if (link == null) {
            return;
        }
        Address before = announced;
        if (announced != null && announcedIsOnThisHost && !Hosts.isOnThisHost(announced)) {
            announced = null;
            access.closeIdle(0); // each connection from the lost address would cost a timeout
        }
        timedOutAtMs.values().removeIf(thenMs -> access.nowMs() - thenMs >= GUESS_PAUSE_MS);
        List<Presence> own = OwnNodes.presences(nodes);
        List<MissingPeer> unresolved = new ArrayList<>();
        Set<Address> peers = settings.resolve(access, unresolved, announced);
        hasRemotePeer = hasOtherHost(peers);
        List<Address> entries = peers.stream()
                .filter(peer -> peer.port() == nodes.getFirst().clientAddress().port())
                .toList();
        Address loopback =
                entries.stream().filter(Hosts::isLoopbackOrWildcard).findFirst().orElse(null);
        boolean listsLoopback = loopback != null && hasRemotePeer;
        Address found = bindsOneIp && !listsLoopback ? null : search(entries, own);
        Address reached = found == null || isConfigured ? found : askOthers(found, peers, own);

        boolean isOnLoopback = listsLoopback && !isUsable(found) && !own.isEmpty();
        warning = loopback != null && isOnLoopback ? onLoopback(loopback) : null;
        obstacle = null;
        if (isOnLoopback && !isUsable(reached)) {
            obstacle = warning;
        } else if (isUsable(reached) || bindsOneIp || (unresolved.isEmpty() && !hasRemotePeer)) {
            mayJoin = true;
        } else if (found != null && !mayJoin()) { // an unresolved peer may be on another host
            obstacle = ReasonCode.MACHINE_MISSING.because(Planner.FOUNDING_WAITS + MissingPeer.describe(unresolved));
        }
        boolean isStarting = own.stream().anyMatch(node -> node.state() != Presence.State.ADMITTED);
        isMember |= isStarting; // only a node that knows others waits for its admission

        if (!isConfigured) {
            Address chosen = reached != null ? reached : guess(formerAddresses(observed, own), own);
            if (chosen != null && !Hosts.isLoopbackOrWildcard(chosen) && !chosen.equals(announced)) {
                announced = chosen;
                announcedIsOnThisHost = Hosts.isOnThisHost(chosen);
            }
            link.announce(announced == null ? "" : Hosts.asAnnounced(announced));
        }
        if (isStarting || !Objects.equals(before, announced)) {
            List<String> ids = own.stream().map(Presence::id).toList();
            OwnNodes.forEach(nodes, node -> node.admission().listAtAnnouncedIp(ids));
        }
    }

    private boolean isUsable(@Nullable Address address) {
        return address != null && (isConfigured || !Hosts.isLoopbackOrWildcard(address));
    }

    /** Returns {@code found} if another machine lists it too, or else the address at which they list this one. */
    private Address askOthers(Address found, Set<Address> peers, List<Presence> own) {
        if (found.equals(confirmed)) {
            return found;
        }
        Set<Address> candidates = new LinkedHashSet<>();
        for (Address peer : peers) {
            if (!peer.equals(found) && !Hosts.isLoopbackOrWildcard(peer)) {
                List<Address> listed = peersOf(peer);
                if (!Hosts.isLoopbackOrWildcard(found) && listed.contains(found)) {
                    confirmed = found;
                    return found;
                }
                candidates.addAll(listed);
            }
        }
        if (candidates.isEmpty() && announced != null && !peers.contains(announced)) {
            candidates.add(announced); // no other machine replies, so keep the address that they listed
        }
        candidates.removeIf(
                each -> each.port() != found.port() || peers.contains(each) || Hosts.isLoopbackOrWildcard(each));
        confirmed = guess(candidates, own);
        return Objects.requireNonNullElse(confirmed, found);
    }

    /** Returns the resolved peers of another machine, or none if it is down, starting or too old to report them. */
    private List<Address> peersOf(Address machine) {
        try {
            Reply reply = access.require(machine, "REPLCONF", MachineRequests.OPTION, MachineRequests.STATUS);
            return MachineStatus.parse(
                            reply.elements().stream().map(Reply::readableText).toList())
                    .peers()
                    .stream()
                    .limit(ClusterSettings.MAX_MACHINES)
                    .map(ClusterSettings::parse)
                    .filter(Hosts::isIp)
                    .toList();
        } catch (IOException | IllegalArgumentException unavailable) {
            return List.of(); // the observation reports that machine
        }
    }

    /** Returns the addresses that serve while the peers are outdated, or their names do not resolve. */
    private List<Address> formerAddresses(@Nullable Address observed, List<Presence> own) {
        int port = nodes.getFirst().clientAddress().port();
        Stream<Address> homes = own.stream()
                .map(Presence::home)
                .filter(home -> home != null && home.contains(":"))
                .map(home -> new Address(home.replaceAll("^\\[|]?:\\d*$", ""), port));
        return Stream.concat(Stream.ofNullable(observed), homes)
                .distinct()
                .filter(address -> !Hosts.isLoopbackOrWildcard(address))
                .toList();
    }

    /** Searches addresses that the peers do not list. One can belong to a dead machine, which must not delay rounds. */
    private @Nullable Address guess(Collection<Address> candidates, List<Presence> own) {
        return search(
                candidates.stream()
                        .filter(each ->
                                !timedOutAtMs.containsKey(each) || each.equals(announced) || Hosts.isOnThisHost(each))
                        .toList(),
                own);
    }

    /** Asks the likeliest candidates first, because a machine that is down costs a timeout. */
    private @Nullable Address search(List<Address> candidates, List<Presence> own) {
        if (announced != null && candidates.contains(announced) && answersAt(announced, own)) {
            return announced;
        }
        return candidates.stream()
                .filter(candidate -> !candidate.equals(announced))
                .sorted(Comparator.comparing((Address each) -> !Hosts.isOnThisHost(each))
                        .thenComparing(Hosts::isLoopbackOrWildcard))
                .filter(candidate -> answersAt(candidate, own))
                .findFirst()
                .orElse(null);
    }

    private boolean answersAt(Address machine, List<Presence> own) {
        for (int index = 0; index < nodes.size(); index++) {
            if (nodes.get(index).isRunning()) {
                long startMs = access.nowMs();
                try {
                    Presence answer = TwinSearch.read(access, machine.withPort(machine.port() + index));
                    return own.stream().anyMatch(node -> node.runId().equals(answer.runId()));
                } catch (IOException unreachable) {
                    if (access.nowMs() - startMs >= SLOW_MS) {
                        timedOutAtMs.put(machine, access.nowMs());
                    }
                    return false; // the observation reports the cause
                }
            }
        }
        return false;
    }

    static boolean hasOtherHost(Collection<Address> machines) {
        return !machines.stream().allMatch(Hosts::isOnThisHost);
    }

    private Reason onLoopback(Address entry) {
        String ip = Hosts.asAnnounced(entry);
        String cause = ", which the machines on other hosts cannot reach. ";
        for (Address peer : settings.peers()) {
            if (!Hosts.isIp(peer) && access.resolve(peer.host()).addresses().contains(entry.host())) {
                return ReasonCode.MISCONFIGURED.because("the peer " + peer.host() + " resolves to " + ip + cause
                        + "Map that name only to this machine's network address in the hosts file and restart,"
                        + " or use addresses instead of names");
            }
        }
        return ReasonCode.MISCONFIGURED.because(
                "the peers list " + ip + cause + "List this machine's network address instead");
    }

    /**
     * Returns false while this machine must not show the others that it is ready. They would found a site in which it
     * claims no slots, or the wrong ones.
     */
    boolean mayJoin() {
        return link == null || mayJoin || isMember;
    }

    /** Lets the machine join a site that exists. */
    void onFounded() {
        isMember = true;
    }

    /** Returns true if the nodes knew others at their start, or the site has been seen with slots. */
    boolean isMember() {
        return isMember;
    }

    /** Returns false in a deployment that the machines of a test share. */
    boolean isOwnDeployment() {
        return link != null;
    }

    /** Returns true if the peers list another host. */
    boolean hasRemotePeer() {
        return hasRemotePeer;
    }

    /** Returns true if the nodes announce no address. They then list each other at loopback. */
    boolean isUnknown() {
        return !isConfigured && announced == null;
    }

    /** Returns a reason while the machine's own name resolves to loopback, also if the others reach it elsewhere. */
    @Nullable
    Reason warning() {
        return warning;
    }

    /** Returns why this machine cannot take part with its address, or null. */
    @Nullable
    Reason obstacle() {
        return obstacle;
    }
}
