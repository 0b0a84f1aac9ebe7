package io.clusterjar.edge.internal.cluster;

import io.clusterjar.edge.internal.cluster.Step.Kind;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.engine.site.rules.Ballot;
import io.clusterjar.engine.site.rules.CopyPosition;
import io.clusterjar.engine.site.rules.CopyStatus.State;
import io.clusterjar.engine.site.rules.Term;
import io.clusterjar.internal.process.ClusterNodesEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A shard whose master does not serve. Its copies elect the next one themselves. The driver explains the wait in
 * health, and passes on what only the whole site shows: which nodes are lost, and which are out of everybody's reach.
 */
final class Vacancy {
    static final String REMEDY = "The missing machines may only be cut off from this one, and still serve: check their"
            + " health, and repair the network. Only if their disks are lost, call acceptDataLoss() or run"
            + " `clusterjar edge accept-data-loss`";

    private final Observation seen;
    private final ClusterNodesEntry owner;
    /** The reachable nodes of the shard that have a position. */
    private final List<NodeReport> copies;

    private Vacancy(Observation seen, ClusterNodesEntry owner) {
        this.seen = seen;
        this.owner = owner;
        List<Ballot> histories = seen.reports().stream()
                .filter(this::isCopy)
                .map(Ownership::shardOf)
                .toList();
        copies = seen.reports().stream()
                .filter(node -> histories.contains(Ownership.shardOf(node)))
                .toList();
    }

    static Plan plan(Observation seen) {
        List<ClusterNodesEntry> owners = Stream.concat(seen.owners().stream(), seen.lostNodes().stream())
                .filter(seen::ownsSlots)
                .toList();
        Plan plan = Plan.SETTLED;
        for (ClusterNodesEntry owner : owners) {
            NodeReport master = seen.report(owner.id());
            if (master == null ? seen.isUnreachable(owner) : master.status() != null && !master.is(State.ACTIVE)) {
                plan = plan.and(new Vacancy(seen, owner).plan(master != null));
            }
        }
        for (NodeReport node : seen.reports()) {
            ClusterNodesEntry former =
                    node.term() == null ? null : node.entry(node.self().masterId());
            if (former != null
                    && !former.slots().isEmpty()
                    && owners.stream().noneMatch(owner -> Observation.overlap(owner, former))) {
                plan = plan.and(new Vacancy(seen, former).planWithoutOwner());
            }
        }
        return plan;
    }

    /** Returns true if a reachable replica of this master knows its position. */
    static boolean hasHistory(Observation seen, ClusterNodesEntry master) {
        return !new Vacancy(seen, master).copies.isEmpty();
    }

    /** Leaves out a replica that has followed its emptied master into another shard, and has not noticed yet. */
    private boolean isCopy(NodeReport node) {
        Term term = node.term();
        NodeReport master = seen.report(owner.id());
        if (term == null || (master != null && master.term() != null)) {
            return term != null && node.id().equals(owner.id());
        }
        return term.everyMember().contains(Term.memberOf(owner.id()))
                ? node.self().masterId().equals(owner.id()) || node.record() == null
                : node.self().masterId().equals(owner.id()) && node.keys() > 0;
    }

    private Plan plan(boolean masterAnswers) {
        String master = "the master of " + Observation.nameOf(owner);
        List<Step> steps = losses();
        if (copies.isEmpty() && !masterAnswers) {
            return Recovery.planWithoutHistory(seen, owner);
        } else if (!isCovered() || !seen.hasQuorum()) {
            String cause = masterAnswers
                    ? " may lack confirmed writes, and too few copies answer to check. "
                    : " is missing, and too few machines answer to replace it safely. ";
            return new Plan(steps, ReasonCode.QUORUM_LOST.because(master + cause + REMEDY));
        }
        String absent = Stream.concat(seen.members().stream(), seen.lostNodes().stream())
                .filter(node -> seen.isUnreachable(node) && (node.id().equals(owner.id()) || isMember(node)))
                .map(node -> Term.memberOf(node.id()))
                .collect(Collectors.joining(","));
        if (!absent.isEmpty()) {
            newest().forEach(copy -> steps.add(Step.of(copy, "", Kind.ABSENT, absent)));
        }
        return masterAnswers
                ? new Plan(
                        steps,
                        ReasonCode.MACHINE_MISSING.because(
                                master + " is waiting for the other copies, which may have newer data"))
                : Plan.settling(steps, master + " is missing, and its copies are electing another");
    }

    /** The last master has returned with a disk from its time as a replica. It must not continue alone. */
    private Plan planWithoutOwner() {
        String master = "the master of " + Observation.nameOf(owner);
        return copies.size() > 1 || seen.report(owner.id()) != null || seen.isLost(owner.id())
                ? Plan.settling(losses(), master + " has become a replica, and has no successor yet")
                : Plan.waiting(ReasonCode.QUORUM_LOST.because(
                        master + " has returned with an outdated disk, and no other copy is reachable. " + REMEDY));
    }

    private List<Step> losses() {
        List<Step> steps = new ArrayList<>();
        Term term = latestTerm();
        // The members of an earlier term may all be gone, although copies with a later one exist.
        if (term != null
                && Stream.concat(Stream.of(owner), seen.replicasOf(owner.id()).stream())
                        .allMatch(node -> isMember(node) || seen.isLost(node.id()) || !seen.isAbsent(node))) {
            copies.stream()
                    .filter(copy ->
                            Objects.requireNonNull(copy.term()).everyMember().containsAll(term.members()))
                    .forEach(copy -> Members.reportLosses(seen, copy, term).ifPresent(steps::add));
        }
        return steps;
    }

    private @Nullable Term latestTerm() {
        return copies.stream()
                .max(Comparator.comparing(NodeReport::position, CopyPosition.ORDER))
                .map(NodeReport::term)
                .orElse(null);
    }

    private List<NodeReport> newest() {
        Term term = latestTerm();
        return copies.stream().filter(copy -> Objects.equals(copy.term(), term)).toList();
    }

    private boolean isMember(ClusterNodesEntry node) {
        Term term = latestTerm();
        return term != null && term.everyMember().contains(Term.memberOf(node.id()));
    }

    private boolean isCovered() {
        Term term = latestTerm();
        return term == null
                || term.isCoveredBy(copies.stream().map(NodeReport::member).toList(), seen.lostMembers(term));
    }
}
