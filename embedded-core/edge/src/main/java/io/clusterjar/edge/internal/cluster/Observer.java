package io.clusterjar.edge.internal.cluster;

import io.clusterjar.edge.internal.cluster.MissingPeer.Cause;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.site.DamageMarker;
import io.clusterjar.engine.site.ModuleStatus;
import io.clusterjar.engine.site.StatusFlag;
import io.clusterjar.engine.site.election.Presence;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.site.rules.CopyStatus;
import io.clusterjar.engine.site.slots.SlotStatus;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.SocketConnection;
import io.clusterjar.internal.process.ClusterNodesEntry;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Finds the machines and reads the state of their nodes. Used by one thread at a time. */
final class Observer {

    /** The time after which a foreign node is asked again whether it belongs to a machine. */
    private static final long PROBE_PERIOD_MS = 10_000;

    private static final Comparator<Address> ORDER =
            Comparator.comparing(Address::host).thenComparingInt(Address::port);

    private final ClusterSettings settings;
    private final NodeAccess access;
    private final Supplier<List<String>> ownIds;
    /** The machines that are in the cluster but not among the peers. */
    private final Set<Address> added = new TreeSet<>(ORDER);

    private final Map<String, Long> probedAtMs = new HashMap<>();
    /** True if a node of the current observation is loading its data. */
    private boolean loading;

    private @Nullable Split split;

    /** The IDs of the nodes that have answered in the current observation, except for known copies. */
    private final List<String> answeringIds = new ArrayList<>();

    /** The machines of the current observation that have another number of replicas. */
    private final List<SiteIdentity.Misfit> misfits = new ArrayList<>();

    Observer(ClusterSettings settings, NodeAccess access) {
        this(settings, access, List::of);
    }

    /** Creates an observer that ignores the machines of other sites than that of {@code ownIds}. */
    Observer(ClusterSettings settings, NodeAccess access, Supplier<List<String>> ownIds) {
        this.ownIds = ownIds;
        this.settings = settings;
        this.access = access;
    }

    /**
     * Reads all nodes.
     *
     * @param own the calling machine, or null. It is read last, so that its reports are the most recent.
     * @throws InterruptedException if the thread is interrupted between two machines
     */
    Observation observe(@Nullable Address own) throws InterruptedException {
        List<MissingPeer> missing = new ArrayList<>();
        Set<Address> listed = settings.resolve(access, missing);
        Set<Address> addresses = new TreeSet<>(ORDER);
        addresses.addAll(listed);
        addresses.addAll(added);
        if (missing.isEmpty() && addresses.size() < settings.machines()) {
            String count = addresses.size() + " of " + settings.machines();
            missing.add(new MissingPeer(count, Cause.UNRESOLVED, "the peers resolve to " + count + " machines"));
        }
        loading = false;
        answeringIds.clear();
        misfits.clear();
        List<Peer> machines = new ArrayList<>();
        List<NodeReport> reports = new ArrayList<>();
        for (Address address : addresses.stream()
                .sorted(Comparator.comparing(each -> each.equals(own)))
                .toList()) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            Peer machine = read(address, reports, missing);
            if (machine.state() != Peer.State.REMOVED) {
                machines.add(machine);
            }
        }
        machines.sort(Comparator.comparing((Peer machine) -> announcedAddress(machine, reports), ORDER)
                .thenComparing(Peer::address, ORDER));
        removeAliases(listed, machines, reports, missing);
        removeStrangers(machines, reports, missing);
        misfits.forEach(misfit -> missing.add(misfit.describe(settings.replicas(), reports)));
        Observation seen = new Observation(machines, reports, missing, loading);
        return updateAdded(seen, addresses) ? observe(own) : seen;
    }

    /** Returns an address on which all machines agree, even if a name resolves differently on each of them. */
    private static Address announcedAddress(Peer machine, List<NodeReport> reports) {
        return reports.stream()
                .filter(node -> machine.nodes().contains(node.address()))
                .map(node -> node.self().address().withPort(machine.address().port()))
                .filter(address -> Hosts.isIp(address) && !Hosts.isLoopbackOrWildcard(address))
                .findFirst()
                .orElse(machine.address());
    }

    /** Keeps one address of a machine that answers at several. It would otherwise look like a copy of itself. */
    private void removeAliases(
            Set<Address> listed, List<Peer> machines, List<NodeReport> reports, List<MissingPeer> missing) {
        List<Peer> preferredFirst = machines.stream()
                .sorted(Comparator.comparing((Peer machine) -> !listed.contains(machine.address()))
                        .thenComparing(machine -> !machine.address().equals(announcedAddress(machine, reports))))
                .toList();
        Map<String, Address> kept = new HashMap<>();
        int distinct = listed.size();
        for (Peer machine : preferredFirst) {
            List<NodeReport> nodes = reports.stream()
                    .filter(node -> machine.nodes().contains(node.address()))
                    .toList();
            try {
                Address original = sameNodeAt(kept, nodes);
                if (original == null) {
                    nodes.forEach(node -> kept.putIfAbsent(node.id(), node.address()));
                    continue;
                }
                machines.remove(machine);
                if (listed.contains(machine.address()) && --distinct < settings.machines()) {
                    missing.add(MissingPeer.at(
                            machine.address(),
                            Cause.ALIAS,
                            "is the machine at " + original.toBracketedString() + "; list each machine once"));
                }
            } catch (IOException e) {
                missing.add(classify(machine.address(), e));
            }
            reports.removeAll(nodes);
            nodes.forEach(node -> answeringIds.remove(node.id()));
        }
    }

    /** Returns the address in {@code known} of one of the nodes, or null. Unlike a copy, it has the same run ID. */
    private @Nullable Address sameNodeAt(Map<String, Address> known, List<NodeReport> nodes) throws IOException {
        for (NodeReport node : nodes) {
            Address other = known.get(node.id());
            if (other != null) {
                String runId = TwinSearch.read(access, other).runId();
                if (!runId.isEmpty()
                        && runId.equals(TwinSearch.read(access, node.address()).runId())) {
                    return other;
                }
            }
        }
        return null;
    }

    /** Treats a machine of another site like one that does not answer. It may have taken the address of one. */
    private void removeStrangers(List<Peer> machines, List<NodeReport> reports, List<MissingPeer> missing) {
        List<NodeReport> strangers = SiteIdentity.strangers(reports, ownIds.get());
        split = Split.between(machines, reports, strangers);
        for (Peer machine : machines) {
            if (strangers.stream().anyMatch(node -> machine.nodes().contains(node.address()))) {
                reports.removeIf(node -> machine.nodes().contains(node.address()));
                missing.add(
                        split == null
                                ? MissingPeer.at(machine.address(), Cause.OTHER_SITE, SiteIdentity.STRANGER)
                                : MissingPeer.at(machine.address(), Cause.SPLIT, "is on the other side of a split"));
            }
        }
    }

    /** Returns the split between this machine and others in the last observation, or null. */
    @Nullable
    Split split() {
        return split;
    }

    private Peer read(Address first, List<NodeReport> reports, List<MissingPeer> missing) {
        Peer.State state = Peer.State.ACTIVE;
        MissingPeer problem = null;
        for (Address node : Peer.at(first, settings.nodeCount(), state).nodes()) {
            try {
                Marker marker = Marker.read(access, node);
                long keys = Long.parseLong(access.require(node, "DBSIZE").text());
                if (marker == null || marker.firstPort() != first.port()) {
                    throw new IOException("still starting, or not a node of an edge machine on port " + first.port());
                } else if (marker.nodeCount() != settings.nodeCount()) {
                    misfits.add(new SiteIdentity.Misfit(
                            first, marker.nodeCount() - 1, report(node, keys).knowsCluster()));
                    break;
                } else if (marker.state() == Peer.State.REMOVED) {
                    return Peer.at(first, settings.nodeCount(), Peer.State.REMOVED);
                } else if (marker.state() == Peer.State.CLOSING) {
                    state = Peer.State.CLOSING;
                }
                NodeReport report = report(node, keys);
                reports.add(report);
                answeringIds.add(report.id());
            } catch (IOException e) {
                MissingPeer found = e instanceof SocketConnection.ErrorReplyException error && error.hasCode("LOADING")
                        ? classifyLoading(node, e)
                        : classify(node, e);
                problem = problem != null ? problem : found;
                if (e instanceof SocketTimeoutException) {
                    break; // each further node would cost another timeout
                }
            }
        }
        if (problem != null) {
            missing.add(problem);
        }
        return Peer.at(first, settings.nodeCount(), state);
    }

    /** Returns true if two nodes with this ID have answered in the last observation, and neither is a known copy. */
    boolean hasSeenTwice(String id) {
        return Collections.frequency(answeringIds, id) > 1;
    }

    /** A node that is not admitted also replies with {@code LOADING}, but the site must not wait for a twin. */
    private MissingPeer classifyLoading(Address node, IOException failure) {
        try {
            Presence presence = TwinSearch.read(access, node);
            if (presence.state() != Presence.State.COPY) {
                answeringIds.add(presence.id());
            }
            if (presence.twin() != null) {
                Cause cause = presence.state() == Presence.State.COPY ? Cause.COPY : Cause.CONTESTED;
                return MissingPeer.at(node, cause, TwinCheck.describe(presence.state(), presence.twin()));
            }
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
        loading = true;
        return MissingPeer.at(node, Cause.LOADING, String.valueOf(failure.getMessage()));
    }

    private static MissingPeer classify(Address node, IOException failure) {
        String text = String.valueOf(failure.getMessage());
        boolean mismatch = failure instanceof SSLException
                ? failure.getCause() instanceof CertificateException || text.contains("Received fatal alert")
                : failure instanceof SocketConnection.ErrorReplyException error
                        && (error.hasCode("WRONGPASS") || error.hasCode("NOAUTH"));
        return mismatch
                ? MissingPeer.at(
                        node, Cause.REJECTED, "it answers, but a certificate or the login is rejected: " + text)
                : MissingPeer.at(node, Cause.UNREACHABLE, text);
    }

    private NodeReport report(Address node, long keys) throws IOException {
        String nodes = access.require(node, "CLUSTER", "NODES").text();
        String info = access.require(node, "INFO", "replication").text();
        String status = status(node);
        String offset = "slave_repl_offset:";
        return new NodeReport(
                node,
                NodeReport.parseView(node, nodes),
                info.contains("master_link_status:up"),
                info.lines()
                        .filter(line -> line.startsWith(offset))
                        .mapToLong(line -> Long.parseLong(line.substring(offset.length())))
                        .findFirst()
                        .orElse(0),
                keys,
                status.isEmpty() ? null : CopyStatus.parse(status),
                SlotStatus.parse(status),
                StatusFlag.parse(status),
                status.isEmpty() ? Set.of() : ModuleStatus.parse(status),
                DamageMarker.parse(status));
    }

    /** Returns an empty string for a real server, which keeps no position. */
    private String status(Address node) throws IOException {
        Reply reply = access.call(
                node, NodeAccess.REPLY_TIMEOUT, NodeAccess.utf8(SiteRequest.STATUS.command(SlotStatus.ARGUMENT)));
        return reply.isError() && reply.text().startsWith(SiteRequest.UNSUPPORTED)
                ? ""
                : SocketConnection.require("REPLCONF", reply).text();
    }

    /** Follows the machines that join and leave the cluster, and returns true if it has found another. */
    private boolean updateAdded(Observation seen, Set<Address> known) {
        List<ClusterNodesEntry> members = seen.members();
        // The nodes drop the addresses of the other side of a split.
        added.removeIf(machine -> split == null
                && members.stream()
                        .map(seen::machineOf)
                        .noneMatch(index -> index >= 0
                                && seen.machines().get(index).address().equals(machine)));
        long nowMs = access.nowMs();
        probedAtMs.values().removeIf(thenMs -> nowMs - thenMs > PROBE_PERIOD_MS);
        boolean found = false;
        for (ClusterNodesEntry node : members) {
            if (seen.machineOf(node) < 0
                    && !node.hasFlag("fail")
                    && known.size() + added.size() < 2 * ClusterSettings.MAX_MACHINES
                    && probedAtMs.putIfAbsent(node.id(), nowMs) == null) {
                Address machine = machineAt(node.address());
                found |= machine != null && !known.contains(machine) && added.add(machine);
            }
        }
        return found;
    }

    private @Nullable Address machineAt(Address node) {
        try {
            Marker marker = Marker.read(access, node);
            return marker == null || marker.state() == Peer.State.REMOVED ? null : node.withPort(marker.firstPort());
        } catch (IOException unreachableOrDenied) {
            return null; // it stays foreign until the next probe
        }
    }
}
