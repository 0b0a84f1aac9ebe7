package io.clusterjar.edge.internal.cluster;

import io.clusterjar.edge.internal.cluster.Step.Kind;
import io.clusterjar.edge.internal.monitor.Reason;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.SlotSpan;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.internal.process.ClusterNodesEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Derives the next commands from an observation, without I/O and without memory. Machines that observe the same state
 * derive the same plan, and each executes the steps for its own nodes.
 *
 * <p>Slots are assigned only when all nodes of all machines have reported, know each other, and know no owner of those
 * slots. The machines therefore never found two clusters. {@link DamagedCopies} also prevent the assignment.
 */
final class Planner {
    static final String FOUNDING_WAITS = "the cluster forms once all peers are reachable: ";

    private Planner() {}

    static Plan plan(Observation seen, int replicas) {
        Observation.Duplicate duplicate = seen.duplicate();
        if (duplicate != null) {
            return Plan.waiting(ReasonCode.WRONG_DIRECTORY.because(duplicate.one() + " and " + duplicate.other()
                    + " have the same node ID, so the directory of one machine is a copy of"
                    + " the other's. Stop the machine that has the copy, and empty its directory"));
        }
        Reason conflict = SiteIdentity.conflict(seen.reports());
        if (conflict != null) {
            Split split = Split.within(seen);
            return Plan.waiting(split == null ? conflict : split.reason());
        }
        Plan plan = Vacancy.plan(seen)
                .and(layout(seen, replicas))
                .and(Members.plan(seen, replicas))
                .and(SpareMachines.plan(seen))
                .and(Ownership.plan(seen));
        return seen.missing().stream()
                .filter(MissingPeer::needsOperator)
                .findFirst()
                .map(plan::blaming)
                .orElseGet(() -> DamagedCopies.dismissIfRecovered(seen, plan));
    }

    private static Plan layout(Observation seen, int replicas) {
        boolean founding = !seen.isFounded();
        if (founding && !seen.isComplete()) {
            return Plan.waitingForPeers(FOUNDING_WAITS, seen);
        }
        List<Step> epochs = founding ? firstEpochs(seen) : List.of();
        if (!epochs.isEmpty()) {
            return Plan.settling(epochs, "the cluster is forming");
        }
        Plan roles = roles(seen, replicas);
        List<Step> steps = meetings(seen, founding);
        if (roles.isSettled() && steps.isEmpty()) {
            return roles;
        }
        steps.addAll(roles.steps());
        return roles.isSettled() ? Plan.settling(steps, "nodes are joining") : roles.withSteps(steps);
    }

    private static Plan roles(Observation seen, int replicas) {
        Plan recovery = Recovery.plan(seen);
        if (!recovery.isSettled()) {
            return recovery;
        }
        List<Step> renewals = renewals(seen);
        if (!renewals.isEmpty()) {
            return Plan.settling(renewals, "a node has returned without the data that it had confirmed");
        }
        List<Step> reclaims = reclaims(seen);
        if (!reclaims.isEmpty()) {
            return Plan.settling(reclaims, "a master has not saved its slots");
        }
        SlotSet unassigned = new SlotSet();
        unassigned.set(0, Slots.COUNT - 1);
        for (NodeReport report : seen.reports()) {
            report.view().forEach(entry -> unassigned.removeAll(Observation.slotsOf(entry)));
        }
        unassigned.removeAll(Ownership.heldSlots(seen));
        if (unassigned.isEmpty()) {
            return Placement.plan(seen, replicas);
        }
        if (!seen.isComplete()) {
            return Plan.waitingForPeers("slots without a master wait for all peers: ", seen);
        } else if (DamagedCopies.exist(seen) && allKnowEachOther(seen)) {
            return DamagedCopies.hold(seen, "slots " + unassigned);
        }
        return allKnowEachOther(seen)
                ? Plan.settling(claims(seen, unassigned), "slots have no master yet")
                : Plan.settling(
                        List.of(),
                        "slots have no master yet, because the nodes have not met. If this lasts, open the bus ports"
                                + " (client port + 10000) between all machines");
    }

    /** Gives a new ID to a member whose disk has returned from the time when it was free. It then counts as lost. */
    private static List<Step> renewals(Observation seen) {
        List<String> members = seen.reports().stream()
                .map(NodeReport::term)
                .filter(Objects::nonNull)
                .flatMap(term -> term.everyMember().stream())
                .toList();
        return seen.reports().stream()
                .filter(node -> node.isEmptyMaster() && node.status() != null && node.term() == null)
                .filter(node -> members.contains(node.member()))
                .map(node -> Step.of(node, "rejoins as a new node, because its disk is outdated", Kind.RESET))
                .toList();
    }

    /** Repeats an assignment that the other nodes know, but that its master has lost in a power failure. */
    private static List<Step> reclaims(Observation seen) {
        List<Step> steps = new ArrayList<>();
        for (NodeReport node : seen.reports()) {
            if (seen.isComplete() && node.isEmptyMaster()) {
                SlotSet slots = new SlotSet();
                seen.reports().stream()
                        .map(other -> other.entry(node.id()))
                        .filter(Objects::nonNull)
                        .forEach(entry -> slots.addAll(Observation.slotsOf(entry)));
                Stream.concat(node.view().stream(), seen.owners().stream())
                        .forEach(entry -> slots.removeAll(Observation.slotsOf(entry)));
                slots.removeAll(Ownership.heldSlots(seen));
                if (!slots.isEmpty()) {
                    claim(node, slots, steps);
                }
            }
        }
        return steps;
    }

    /** Gives each new node its own epoch, as {@code redis-cli --cluster create} does. */
    private static List<Step> firstEpochs(Observation seen) {
        List<Step> steps = new ArrayList<>();
        List<NodeReport> nodes = seen.reports();
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i).view().size() == 1 && nodes.get(i).self().epoch() == 0) {
                steps.add(Step.of(nodes.get(i), "", Kind.SET_EPOCH, i + 1));
            }
        }
        return steps;
    }

    /**
     * Introduces the nodes to each other. Two new nodes meet only when founding: they would resolve their equal epochs
     * without knowing the cluster's, and could then collide with a master that has been replaced.
     */
    private static List<Step> meetings(Observation seen, boolean founding) {
        List<Step> steps = new ArrayList<>();
        // Gossip bans a forgotten ID for a minute, and machines whose peers do not list that node never meet it again.
        List<NodeReport> forgotten = SpareMachines.forgottenNodes(seen);
        forgotten.forEach(node -> steps.add(Step.of(node, "", Kind.RESET).after(1)));
        for (NodeReport node : seen.reports()) {
            for (NodeReport other : seen.reports()) {
                Address at = other.address();
                ClusterNodesEntry known = node.entry(other.id());
                if ((founding || other.knowsCluster())
                        && !forgotten.contains(other)
                        && (known == null || known.hasFlag("noaddr") || hasMoved(known, at))
                        && node.view().stream()
                                .noneMatch(entry -> entry.hasFlag("handshake")
                                        && entry.address().equals(at))) {
                    steps.add(Step.of(node, "", Kind.MEET, at.host(), at.port()));
                }
            }
        }
        return steps;
    }

    private static boolean hasMoved(ClusterNodesEntry known, Address at) {
        return (known.hasFlag("fail") || known.hasFlag("fail?"))
                && !known.address().equals(at);
    }

    private static boolean allKnowEachOther(Observation seen) {
        List<NodeReport> nodes = seen.reports();
        return nodes.stream().allMatch(node -> nodes.stream().allMatch(other -> node.entry(other.id()) != null));
    }

    /** Gives each machine its equal share of the slots if that is unassigned, and the rest to one more master. */
    private static List<Step> claims(Observation seen, SlotSet unassigned) {
        int count = seen.machines().size();
        List<Step> steps = new ArrayList<>();
        List<NodeReport> free = new ArrayList<>();
        seen.machines().forEach(machine -> free.addAll(seen.freeNodes(machine)));
        int room = count - seen.owners().size();
        NodeReport last = null;
        for (int index = 0; index < count && room > 0; index++) {
            SlotSet share =
                    SlotSet.of(new SlotSpan(Slots.COUNT * index / count, Slots.COUNT * (index + 1) / count - 1));
            SlotSet assigned = new SlotSet(share);
            assigned.removeAll(unassigned);
            List<NodeReport> own = seen.freeNodes(seen.machines().get(index));
            if (assigned.isEmpty() && !own.isEmpty()) {
                last = own.getFirst();
                claim(last, share, steps);
                free.remove(last);
                unassigned.removeAll(share);
                room--;
            }
        }
        if (!unassigned.isEmpty() && last == null) {
            Stream<NodeReport> owners =
                    seen.reports().stream().filter(node -> !node.self().slots().isEmpty());
            Stream.concat(room > 0 ? free.stream() : Stream.empty(), owners)
                    .findFirst()
                    .ifPresent(node -> claim(node, unassigned, steps));
        }
        return steps;
    }

    private static void claim(NodeReport node, SlotSet slots, List<Step> steps) {
        List<Object> arguments = new ArrayList<>();
        for (SlotSpan range : slots.ranges()) {
            arguments.add(range.first());
            arguments.add(range.last());
        }
        if (node.self().epoch() == 0) {
            steps.add(Step.of(node, "", Kind.BUMP_EPOCH));
        }
        steps.add(Step.of(
                node, "becomes the master of " + slots.count() + " empty slots", Kind.ADD_SLOTS, arguments.toArray()));
    }
}
