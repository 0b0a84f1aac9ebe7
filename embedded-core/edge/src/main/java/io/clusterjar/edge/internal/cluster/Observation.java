package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.port.net.Address;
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
import org.jspecify.annotations.Nullable;

/**
 * The reports of all reachable nodes, and what follows from them. The nodes are read one after another, so the reports
 * can contradict each other. Immutable.
 *
 * <p>A node that did not report is <em>lost</em> if a node has flagged it {@code noaddr}, because another node ID
 * answers at its address, as after the loss of a disk. Comparing addresses here would not do: the report from that
 * address can be the older one. A node is <em>foreign</em> if its address belongs to no machine.
 */
final class Observation {
    private final List<Peer> machines;
    private final List<String> missing;
    private final Map<String, NodeReport> reports = new LinkedHashMap<>();
    private final Map<Address, NodeReport> byAddress = new HashMap<>();
    /** The best known entry of each node: its own, or else the one with the highest epoch. */
    private final Map<String, ClusterNodesEntry> members = new LinkedHashMap<>();

    private final Set<String> lost = new HashSet<>();

    /**
     * Combines the reports.
     *
     * @param machines the machines, in an order on which all of them agree
     * @param missing one text for each machine that did not resolve or has a node that did not report
     */
    Observation(List<Peer> machines, List<NodeReport> nodeReports, List<String> missing) {
        this.machines = List.copyOf(machines);
        this.missing = List.copyOf(missing);
        nodeReports.forEach(report -> byAddress.put(report.address(), report));
        for (Peer machine : machines) {
            for (NodeReport report : reportsOf(machine)) {
                reports.put(report.id(), report);
                members.put(report.id(), report.self());
            }
        }
        for (NodeReport report : reports.values()) {
            report.view().forEach(this::addGossip);
        }
    }

    private void addGossip(ClusterNodesEntry entry) {
        if (entry.hasFlag("handshake") || reports.containsKey(entry.id())) {
            return;
        }
        if (entry.hasFlag("noaddr")) {
            lost.add(entry.id());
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

    List<String> missing() {
        return missing;
    }

    /** Returns true if every node of every machine has reported. */
    boolean isComplete() {
        return missing.isEmpty();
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
                .sorted(Comparator.comparingInt(entry -> entry.slots().get(0).first()))
                .toList();
    }

    List<ClusterNodesEntry> replicasOf(String masterId) {
        return members().stream()
                .filter(entry -> entry.masterId().equals(masterId))
                .toList();
    }

    /** Returns the index of a node's machine, or -1 for a foreign node. */
    int machineOf(ClusterNodesEntry node) {
        NodeReport report = reports.get(node.id());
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
        return members().stream().anyMatch(entry -> machineOf(entry) < 0 && !entry.hasFlag("fail"));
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
                && reports.values().stream().allMatch(node -> {
                    ClusterNodesEntry entry = node.entry(replica.id());
                    return entry != null
                            && entry.masterId().equals(replica.masterId())
                            && node.knowsOwner(replica.masterId())
                            && isLinked(entry)
                            && (node.self().slots().isEmpty() || isLinked(report.entry(node.id())));
                });
    }

    private static boolean isLinked(@Nullable ClusterNodesEntry entry) {
        return entry != null && entry.connected() && !entry.hasFlag("fail");
    }
}
