package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.site.rules.CopyStatus;
import io.clusterjar.engine.site.rules.Term;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.SlotSpan;
import io.clusterjar.internal.process.ClusterNodesEntry;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The reports of all reachable nodes, and what follows from them. The nodes are read one after another, so the reports
 * can contradict each other. Immutable.
 *
 * <p>A node that did not report is <em>displaced</em> if a node has flagged it {@code noaddr}, because another node ID
 * answers at its address. That machine may only have taken over the address, so the node is <em>lost</em>, as after the
 * loss of a disk, only if as many machines answer as the site has. A node is <em>foreign</em> if its address belongs to
 * no machine.
 */
final class Observation {
    private final List<Peer> machines;
    private final List<MissingPeer> missing;
    private final Map<String, NodeReport> reports = new LinkedHashMap<>();
    private final Map<Address, NodeReport> byAddress = new HashMap<>();
    /** The best known entry of each node: its own, or else the one with the highest epoch. */
    private final Map<String, ClusterNodesEntry> members = new LinkedHashMap<>();

    private final Set<String> displaced = new HashSet<>();
    private final Set<String> lost = new HashSet<>();
    private final boolean loading;
    private final boolean accounted;
    private final boolean majority;
    private @Nullable Duplicate duplicate;

    /** Two addresses at which the same node ID answers. */
    record Duplicate(Address one, Address other) {}

    /**
     * Combines the reports.
     *
     * @param machines the machines, in an order on which all of them agree
     * @param missing each machine that did not resolve or has a node that did not report
     * @param loading true if a node did not report because it is loading its data
     */
    Observation(List<Peer> machines, List<NodeReport> nodeReports, List<MissingPeer> missing, boolean loading) {
        this(machines, nodeReports, missing, loading, false);
    }

    private Observation(
            List<Peer> machines,
            List<NodeReport> nodeReports,
            List<MissingPeer> missing,
            boolean loading,
            boolean restIsLost) {
        this.loading = loading;
        this.machines = List.copyOf(machines);
        this.missing = List.copyOf(missing);
        nodeReports.forEach(report -> byAddress.put(report.address(), report));
        for (Peer machine : machines) {
            for (NodeReport report : reportsOf(machine)) {
                NodeReport twin = reports.put(report.id(), report);
                if (twin != null) {
                    duplicate = new Duplicate(twin.address(), report.address());
                }
                members.put(report.id(), report.self());
            }
        }
        for (NodeReport report : reports.values()) {
            report.view().forEach(this::addGossip);
        }
        // Each machine has one shard, and the peers can list machines that were removed or lack some that were added.
        long size = countShards(members.values().stream().filter(this::ownsSlots));
        for (NodeReport report : reports.values()) { // the reports can miss a master that is being replaced
            size = Math.max(size, countShards(report.view().stream()));
        }
        long expected = size + (!missing.isEmpty() && ResizeGoal.isOpen(nodeReports) ? 1 : 0);
        accounted = restIsLost || (duplicate == null && countMachines(machines, Integer.MAX_VALUE) >= expected);
        majority = restIsLost || countMachines(machines, 1) > size / 2;
        if (accounted) {
            lost.addAll(restIsLost ? members.keySet() : displaced);
            lost.removeAll(reports.keySet());
        }
        if (accounted && missing.isEmpty() && !hasForeignNodes()) {
            members.values().stream().filter(this::isLeftBehind).forEach(node -> lost.add(node.id()));
        }
    }

    /** Returns true for the old ID of a node that has lost its disk and its address, so that nothing displaces it. */
    private boolean isLeftBehind(ClusterNodesEntry node) {
        return node.hasFlag("fail") && machineOf(node) < 0 && node.slots().isEmpty();
    }

    /** Counts two masters that claim the same slots once. */
    private static long countShards(Stream<ClusterNodesEntry> nodes) {
        return nodes.map(ClusterNodesEntry::slots)
                .filter(slots -> !slots.isEmpty())
                .distinct()
                .count();
    }

    /** Counts the machines of which all nodes have reported, or at least {@code nodes}. */
    private long countMachines(List<Peer> peers, int nodes) {
        return peers.stream()
                .filter(peer ->
                        reportsOf(peer).size() >= Math.min(nodes, peer.nodes().size()))
                .count();
    }

    /** Returns true for a master of which no node with a higher epoch has taken all slots. */
    boolean ownsSlots(ClusterNodesEntry master) {
        if (master.slots().isEmpty()) {
            return false;
        }
        SlotSet slots = slotsOf(master);
        for (ClusterNodesEntry other : members.values()) {
            if (other.epoch() > master.epoch() && overlap(master, other) && !lost.contains(other.id())) {
                slots.removeAll(slotsOf(other));
            }
        }
        return !slots.isEmpty();
    }

    /** Returns the state in which everything that did not report is gone for good. */
    Observation withoutTheRest() {
        List<Peer> present =
                machines.stream().filter(peer -> !reportsOf(peer).isEmpty()).toList();
        return new Observation(present, reports(), List.of(), false, true);
    }

    private void addGossip(ClusterNodesEntry entry) {
        if (entry.hasFlag("handshake") || reports.containsKey(entry.id())) {
            return;
        }
        if (entry.hasFlag("noaddr")) {
            displaced.add(entry.id());
        }
        ClusterNodesEntry known = members.get(entry.id());
        if (known == null
                || entry.epoch() > known.epoch()
                || (entry.epoch() == known.epoch()
                        && known.slots().isEmpty()
                        && !entry.slots().isEmpty())) {
            members.put(entry.id(), entry);
        }
    }

    static SlotSet slotsOf(ClusterNodesEntry entry) {
        return SlotSet.of(entry.slots().toArray(SlotSpan[]::new));
    }

    /** Returns the name of a master's shard, for messages. */
    static String nameOf(ClusterNodesEntry master) {
        return "slots " + master.slots().getFirst() + (master.slots().size() > 1 ? ", ..." : "");
    }

    static boolean overlap(ClusterNodesEntry one, ClusterNodesEntry other) {
        for (SlotSpan a : one.slots()) {
            for (SlotSpan b : other.slots()) {
                if (a.first() <= b.last() && b.first() <= a.last()) {
                    return true;
                }
            }
        }
        return false;
    }

    List<Peer> machines() {
        return machines;
    }

    List<MissingPeer> missing() {
        return missing;
    }

    /** Returns true if every node of every machine has reported. */
    boolean isComplete() {
        return missing.isEmpty();
    }

    /** Returns true if a reporting node knows an owner of any slot. */
    boolean isFounded() {
        return reports.values().stream().anyMatch(NodeReport::knowsCluster);
    }

    boolean isLoading() {
        return loading;
    }

    /** Returns true if more than half of the site's machines answer. */
    boolean hasMajority() {
        return majority;
    }

    /** Returns true if more than half of the machines answer, or of the masters. Two machines have only the latter. */
    boolean hasQuorum() {
        List<ClusterNodesEntry> masters =
                members.values().stream().filter(this::ownsSlots).toList();
        return majority
                || masters.stream().filter(it -> reports.containsKey(it.id())).count() > masters.size() / 2;
    }

    @Nullable
    Duplicate duplicate() {
        return duplicate;
    }

    /** Returns the members of a term whose disks are gone, or which the site has forgotten. */
    List<String> lostMembers(Term term) {
        return term.everyMember().stream()
                .filter(member -> {
                    List<String> ids = members.keySet().stream()
                            .filter(id -> id.startsWith(member))
                            .toList();
                    return ids.isEmpty()
                            ? hasQuorum()
                            : !reports.containsKey(ids.getFirst())
                                    && (lost.contains(ids.getFirst()) || (accounted && isComplete()));
                })
                .toList();
    }

    /** Returns true for a node that did not report, and that belongs to a machine or may do so. */
    boolean isAbsent(ClusterNodesEntry node) {
        return !reports.containsKey(node.id()) && (machineOf(node) >= 0 || displaced.contains(node.id()));
    }

    /** Returns true for a node that is lost, or that neither this machine nor any reporting node reaches. */
    boolean isUnreachable(ClusterNodesEntry node) {
        return lost.contains(node.id())
                || reports.values().stream()
                        .map(report -> report.entry(node.id()))
                        .allMatch(entry -> entry == null
                                || entry.hasFlag("fail")
                                || entry.hasFlag("fail?")
                                || entry.hasFlag("noaddr"));
    }

    /** Returns the reports in the order of the machines and their ports. */
    List<NodeReport> reports() {
        return List.copyOf(reports.values());
    }

    List<NodeReport> reportsOf(Peer machine) {
        return machine.nodes().stream()
                .map(byAddress::get)
                .filter(Objects::nonNull)
                .toList();
    }

    @Nullable
    NodeReport report(String id) {
        return reports.get(id);
    }

    /** Returns all nodes that are not lost. */
    List<ClusterNodesEntry> members() {
        return members.values().stream()
                .filter(entry -> !lost.contains(entry.id()))
                .toList();
    }

    List<ClusterNodesEntry> lostNodes() {
        return members.values().stream()
                .filter(entry -> lost.contains(entry.id()))
                .toList();
    }

    boolean isLost(String id) {
        return lost.contains(id);
    }

    /** Returns the masters with slots that are not lost, in the order of their slots. */
    List<ClusterNodesEntry> owners() {
        return members().stream()
                .filter(entry -> !entry.slots().isEmpty())
                .sorted(Comparator.comparingInt(
                        entry -> entry.slots().getFirst().first()))
                .toList();
    }

    List<ClusterNodesEntry> replicasOf(String masterId) {
        return members().stream()
                .filter(entry -> entry.masterId().equals(masterId))
                .toList();
    }

    /** Returns the index of a node's machine, or -1 for a foreign or displaced node. */
    int machineOf(ClusterNodesEntry node) {
        NodeReport report = reports.get(node.id());
        if (report == null && displaced.contains(node.id())) {
            return -1;
        }
        Address address = report == null ? node.address() : report.address();
        for (int index = 0; index < machines.size(); index++) {
            if (machines.get(index).nodes().contains(address)) {
                return index;
            }
        }
        return -1;
    }

    /** Returns true if a foreign node takes part that has not failed. */
    boolean hasForeignNodes() {
        return members().stream().anyMatch(entry -> machineOf(entry) < 0 && !isAbsent(entry) && !entry.hasFlag("fail"));
    }

    /** Returns the nodes of a machine that have no role yet. */
    List<NodeReport> freeNodes(Peer machine) {
        return reportsOf(machine).stream()
                .filter(node -> node.isEmptyMaster() && replicasOf(node.id()).isEmpty())
                .toList();
    }

    /** Returns true if a replica is in sync, and can exchange a vote with every reachable node. */
    boolean canBePromoted(ClusterNodesEntry replica) {
        NodeReport report = reports.get(replica.id());
        return report != null
                && report.linkUp()
                && isCurrent(report)
                && reports.values().stream().allMatch(node -> {
                    ClusterNodesEntry entry = node.entry(replica.id());
                    return entry != null
                            && entry.masterId().equals(replica.masterId())
                            && node.knowsOwner(replica.masterId())
                            && isLinked(entry)
                            && (node.self().slots().isEmpty() || isLinked(report.entry(node.id())));
                });
    }

    /** Returns true unless the master of a replica knows that it lags. A connection can be up and deliver nothing. */
    boolean isCurrent(NodeReport replica) {
        NodeReport master = reports.get(replica.self().masterId());
        CopyStatus status = master == null || replica.status() == null ? null : master.status();
        return status == null || status.current().contains(replica.member());
    }

    static boolean isLinked(@Nullable ClusterNodesEntry entry) {
        return entry != null && entry.connected() && !entry.hasFlag("fail") && !entry.hasFlag("fail?");
    }
}
