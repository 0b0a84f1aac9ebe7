package io.clusterjar.edge.internal.cluster;

import io.clusterjar.edge.internal.cluster.Step.Kind;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.engine.site.StatusFlag;
import io.clusterjar.engine.site.rules.CopyPosition;
import io.clusterjar.engine.site.rules.Term;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.internal.process.ClusterNodesEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans the roles of the nodes: each shard has {@code 1 + replicas} copies on different machines, and the masters are
 * spread evenly. A replica moves by adding a copy first and releasing the old one when the new one is in sync. While
 * foreign nodes take part, nothing moves.
 */
final class Placement {

    private final Observation seen;
    private final int copies;
    /** The machine that is being removed, whose copies do not count, or -1. */
    private final int leaving;

    private final Set<Integer> spareMachines;
    private final List<Shard> shards = new ArrayList<>();

    /** A master and its replicas. {@code machines} has the machine of each copy, including planned ones. */
    private record Shard(ClusterNodesEntry master, List<ClusterNodesEntry> replicas, List<Integer> machines) {
        int masterMachine() {
            return machines.getFirst();
        }

        String name() {
            return Observation.nameOf(master);
        }
    }

    private Placement(Observation seen, int replicas) {
        this.seen = seen;
        copies = 1 + replicas;
        leaving = ResizeGoal.leavingMachine(seen);
        spareMachines = SpareMachines.of(seen);
        for (ClusterNodesEntry master : seen.owners()) {
            List<ClusterNodesEntry> followers = seen.replicasOf(master.id()).stream()
                    .filter(replica ->
                            seen.machineOf(replica) >= 0 || seen.isAbsent(replica) || !replica.hasFlag("fail"))
                    .filter(replica -> !spareMachines.contains(seen.machineOf(replica)))
                    .toList();
            List<Integer> machines = new ArrayList<>(List.of(seen.machineOf(master)));
            followers.forEach(replica -> machines.add(seen.machineOf(replica)));
            shards.add(new Shard(master, followers, machines));
        }
    }

    static Plan plan(Observation seen, int replicas) {
        return new Placement(seen, replicas).plan();
    }

    private Plan plan() {
        if (!haveOneOwnerPerSlot()) {
            return Plan.waiting(ReasonCode.SETTLING.because("the nodes disagree about the masters"));
        }
        List<Step> steps = new ArrayList<>();
        if (!attachStrays(steps)) {
            return Plan.settling(steps, "a replica follows a node that is not a master");
        }
        if (addReplicas(steps)) {
            return Plan.settling(steps, "replicas are being assigned");
        }
        if (seen.members().stream().anyMatch(seen::isAbsent)) {
            return Plan.waitingForPeers("a machine is unreachable: ", seen);
        }
        if (seen.hasForeignNodes()) {
            return Plan.SETTLED;
        }
        for (Shard shard : shards) {
            if (shard.masterMachine() < 0) {
                return Plan.waiting(
                        ReasonCode.MACHINE_MISSING.because("the master of " + shard.name() + " has failed"));
            } else if (ignoresDemotion(shard)) {
                return Plan.settling(
                        List.of(Step.of(
                                reportOf(shard.master()),
                                "raises its epoch, so that the other nodes accept its replica",
                                Kind.OUTBID_REPLICA)),
                        "a replica of " + shard.name() + " is still known as a master");
            } else if (!shard.replicas().stream().allMatch(seen::canBePromoted)) {
                return Plan.waiting(
                        ReasonCode.REPLICA_BEHIND.because("a replica of " + shard.name() + " is not in sync"));
            } else if (!Members.areSettled(reportOf(shard.master()))) {
                return Plan.waiting(Members.changing(shard.master()));
            } else if (shard.master().openSlots()) {
                return Plan.waiting(ReasonCode.SETTLING.because("a slot migration is unfinished"));
            }
        }
        if (seen.machines().stream().anyMatch(machine -> machine.state() == Peer.State.CLOSING)) {
            return Plan.waiting(ReasonCode.SETTLING.because("a machine is closing"));
        }
        return rearrange();
    }

    /** Valkey ignores that a master has become a replica for as long as its new master has a lower epoch. */
    private boolean ignoresDemotion(Shard shard) {
        return shard.replicas().stream()
                .flatMap(replica -> seen.reports().stream().map(node -> node.entry(replica.id())))
                .anyMatch(entry -> entry != null
                        && entry.isMaster()
                        && entry.slots().isEmpty()
                        && entry.epoch() > shard.master().epoch());
    }

    private Plan rearrange() {
        Optional<Step> move = releaseReplica()
                .or(leaving < 0 ? this::spreadMasters : this::evacuate)
                .or(this::makeRoom);
        if (move.isPresent()) {
            return Plan.settling(List.of(move.get()), "masters and replicas are being spread over the machines");
        }
        if (shards.stream().anyMatch(this::lacksCopy) && countMachinesWithCopies() < copies) {
            return new Plan(
                    List.of(),
                    ReasonCode.TOO_FEW_MACHINES.because(
                            "the site has fewer machines than each shard needs copies. Add a machine"),
                    Plan.Awaits.NEW_MACHINE);
        }
        return shards.stream()
                .filter(this::lacksCopy)
                .findFirst()
                .map(shard -> Plan.waiting(ReasonCode.TOO_FEW_MACHINES.because(
                        "no machine has a free node for a replica of " + shard.name())))
                .orElse(Plan.SETTLED);
    }

    private long countMachinesWithCopies() {
        return shards.stream()
                .flatMap(shard -> shard.machines().stream())
                .distinct()
                .count();
    }

    private boolean haveOneOwnerPerSlot() {
        SlotSet all = new SlotSet();
        int claims = 0;
        for (Shard shard : shards) {
            SlotSet slots = Observation.slotsOf(shard.master());
            all.addAll(slots);
            claims += slots.count();
        }
        return claims == Slots.COUNT && all.count() == Slots.COUNT;
    }

    /** Repairs replicas whose master has no slots, and returns true if there are none. */
    private boolean attachStrays(List<Step> steps) {
        boolean none = true;
        for (NodeReport node : seen.reports()) {
            String masterId = node.self().masterId();
            NodeReport master = seen.report(masterId);
            ClusterNodesEntry home = homeOfStray(node);
            if (home != null) {
                none = false;
                steps.add(Step.of(node, "", Kind.REJOIN, home.id()).after(1));
            } else if (seen.isLost(masterId)) {
                none = false;
                if (!node.knowsOwner(masterId)) {
                    steps.add(release(node));
                }
            } else if (master != null && master.self().slots().isEmpty()) {
                none = false;
                String next = master.self().masterId();
                if (master.isEmptyMaster()) {
                    steps.add(release(node));
                } else if (node.knowsOwner(next)
                        && shards.stream().anyMatch(shard -> shard.master().id().equals(next))) {
                    steps.add(Step.of(node, "", Kind.REPLICATE, next));
                }
            }
        }
        return none;
    }

    /**
     * Returns the master that has the history of a replica whose own master has no slots, or null. In Redis, a delayed
     * packet can send a replica back to its former master.
     */
    private @Nullable ClusterNodesEntry homeOfStray(NodeReport node) {
        Term term = node.term();
        String masterId = node.self().masterId();
        if (term == null
                || node.self().isMaster()
                || Stream.concat(seen.owners().stream(), seen.lostNodes().stream())
                        .anyMatch(owner -> owner.id().equals(masterId) && seen.ownsSlots(owner))) {
            return null;
        }
        for (ClusterNodesEntry owner : seen.owners()) {
            NodeReport report = seen.report(owner.id());
            boolean related = report != null && report.position() != null
                    ? !CopyPosition.areUnrelated(report.position(), node.position())
                    : term.everyMember().contains(Term.memberOf(owner.id()));
            if (related && seen.ownsSlots(owner) && (report != null || node.knowsOwner(owner.id()))) {
                return owner;
            }
        }
        return null;
    }

    private boolean acceptsCopies(int machine) {
        return machine != leaving && !spareMachines.contains(machine);
    }

    private boolean lacksCopy(Shard shard) {
        return shard.machines().stream().filter(machine -> machine < 0).count()
                        + shard.machines().stream()
                                .filter(machine -> machine >= 0 && machine != leaving)
                                .distinct()
                                .count()
                < copies;
    }

    /**
     * Assigns free nodes to incomplete shards, and returns true if there are any. It prefers the master of the nearest
     * preceding machine, which gives a new cluster the shape of a ring.
     */
    private boolean addReplicas(List<Step> steps) {
        boolean added = false;
        int count = seen.machines().size();
        List<Deque<NodeReport>> free = seen.machines().stream()
                .<Deque<NodeReport>>map(machine -> new ArrayDeque<>(seen.freeNodes(machine)))
                .toList();
        for (int distance = 1; distance < count; distance++) {
            for (Shard shard : shards) {
                int machine = (shard.masterMachine() + distance) % count;
                if (seen.report(shard.master().id()) != null
                        && lacksCopy(shard)
                        && acceptsCopies(machine)
                        && !shard.machines().contains(machine)
                        && !free.get(machine).isEmpty()) {
                    shard.machines().add(machine);
                    added = true;
                    NodeReport node = free.get(machine).remove();
                    if (node.knowsOwner(shard.master().id())) { // otherwise it could not take the slots over
                        steps.add(replicate(node, shard));
                    }
                }
            }
        }
        return added;
    }

    /** Releases a replica that shares a machine with another copy, or that its shard does not need. */
    private Optional<Step> releaseReplica() {
        for (Shard shard : shards) {
            Comparator<ClusterNodesEntry> usefulness = Comparator.comparing(
                            (ClusterNodesEntry replica) -> sharesMachine(shard, replica))
                    .thenComparing(replica -> wouldHelp(seen.machineOf(replica)));
            Optional<ClusterNodesEntry> replica = shard.replicas().stream()
                    .filter(each -> isSpare(shard, each) || sharesMachine(shard, each))
                    .max(usefulness);
            if (replica.isPresent()) {
                NodeReport leaving = reportOf(replica.get());
                return Members.replace(seen, reportOf(shard.master()), leaving, copies)
                        .or(() -> Optional.of(release(leaving)));
            }
        }
        return Optional.empty();
    }

    private boolean isSpare(Shard shard, ClusterNodesEntry replica) {
        return seen.machineOf(replica) == leaving
                ? !lacksCopy(shard)
                : shard.machines().size() - Collections.frequency(shard.machines(), leaving) > copies;
    }

    private Optional<Step> evacuate() {
        return Handover.plan(seen, seen.machines().get(leaving).address()).steps().stream()
                .findFirst();
    }

    private boolean sharesMachine(Shard shard, ClusterNodesEntry replica) {
        return Collections.frequency(shard.machines(), seen.machineOf(replica)) > 1;
    }

    /** Returns true if a free node on this machine could become a missing replica. */
    private boolean wouldHelp(int machine) {
        return acceptsCopies(machine)
                && shards.stream()
                        .anyMatch(shard -> lacksCopy(shard) && !shard.machines().contains(machine));
    }

    /** Copies a shard to a free node that no incomplete shard can use, so that a node elsewhere can be released. */
    private Optional<Step> makeRoom() {
        for (int machine = 0; machine < seen.machines().size(); machine++) {
            List<NodeReport> free = seen.freeNodes(seen.machines().get(machine));
            for (Shard shard : shards) {
                if (!free.isEmpty()
                        && acceptsCopies(machine)
                        && !shard.machines().contains(machine)
                        && shard.replicas().stream().anyMatch(replica -> wouldHelp(seen.machineOf(replica)))) {
                    return Optional.of(replicate(free.getFirst(), shard));
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Finds the shortest chain of failovers from a machine with several masters to one with at least two fewer, and
     * returns the failover at the emptier end. One failover runs at a time, because concurrent elections split the
     * votes. A replica whose clock is ahead is left out, because it would expire keys early.
     */
    private Optional<Step> spreadMasters() {
        record Chain(int start, int end, @Nullable ClusterNodesEntry first) {}
        int[] masters = new int[seen.machines().size()];
        shards.forEach(shard -> masters[shard.masterMachine()]++);
        Deque<Chain> chains = new ArrayDeque<>();
        Set<List<Integer>> visited = new HashSet<>();
        for (int machine = 0; machine < masters.length; machine++) {
            chains.add(new Chain(machine, machine, null));
        }
        for (Chain chain = chains.poll(); chain != null; chain = chains.poll()) {
            if (chain.first() != null && masters[chain.end()] >= masters[chain.start()] + 2) {
                return Optional.of(
                        Step.of(reportOf(chain.first()), "takes over to spread the masters", Kind.MANUAL_FAILOVER));
            }
            for (Shard shard : shards) {
                for (ClusterNodesEntry replica : shard.replicas()) {
                    if (seen.machineOf(replica) == chain.end()
                            && !reportOf(replica).isBlocked()
                            && !reportOf(shard.master()).flags().contains(StatusFlag.RESTORING)
                            && !reportOf(replica).hasClockAheadOf(reportOf(shard.master()))
                            && visited.add(List.of(chain.start(), shard.masterMachine()))) {
                        chains.add(new Chain(
                                chain.start(), shard.masterMachine(), chain.first() == null ? replica : chain.first()));
                    }
                }
            }
        }
        return Optional.empty();
    }

    private NodeReport reportOf(ClusterNodesEntry node) {
        return Objects.requireNonNull(seen.report(node.id()));
    }

    private static Step replicate(NodeReport node, Shard shard) {
        return Step.of(
                node,
                "becomes a replica of " + shard.name(),
                Kind.REPLICATE,
                shard.master().id());
    }

    /** The new node ID keeps the node from standing for election with the data of its former shard. */
    static Step release(NodeReport replica) {
        return Step.of(replica, "gives up a copy that is no longer needed", Kind.RESET);
    }
}
