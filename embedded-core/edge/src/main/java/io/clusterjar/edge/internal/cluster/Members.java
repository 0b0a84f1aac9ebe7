package io.clusterjar.edge.internal.cluster;

import io.clusterjar.edge.internal.cluster.Step.Kind;
import io.clusterjar.edge.internal.monitor.Reason;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.engine.site.rules.CopyStatus;
import io.clusterjar.engine.site.rules.CopyStatus.State;
import io.clusterjar.engine.site.rules.Term;
import io.clusterjar.internal.process.ClusterNodesEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Plans which copies of each shard confirm its writes. */
final class Members {
    private Members() {}

    static Plan plan(Observation seen, int replicas) {
        Plan plan = Plan.SETTLED;
        for (NodeReport master : seen.reports()) {
            Term term = master.term();
            if (master.is(State.ACTIVE) && term != null && seen.ownsSlots(master.self())) {
                plan = plan.and(plan(seen, master, term, 1 + replicas));
            }
        }
        return plan;
    }

    private static Plan plan(Observation seen, NodeReport master, Term term, int copies) {
        List<Step> steps = new ArrayList<>();
        reportLosses(seen, master, term).ifPresent(steps::add);
        List<String> wanted = choose(seen, master, term, copies, null);
        if (!term.isChanging() && !wanted.equals(term.members())) {
            steps.add(change(master, term, wanted));
        }
        return new Plan(steps, steps.isEmpty() && !term.isChanging() ? null : changing(master.self()));
    }

    /** The patience covers a node that is newer than the report of its machine. */
    static Optional<Step> reportLosses(Observation seen, NodeReport copy, Term term) {
        List<String> lost = seen.lostMembers(term);
        return lost.equals(Objects.requireNonNull(copy.status()).lost())
                ? Optional.empty()
                : Optional.of(
                        Step.of(copy, "", Kind.LOST, String.join(",", lost)).after(lost.isEmpty() ? 0 : 1));
    }

    /** Returns a step for each replica of which a master gets no acknowledgement. */
    static List<Step> reconnects(Observation seen, NodeReport master) {
        CopyStatus status = master.status();
        return replicasOf(seen, master).stream()
                .filter(replica -> replica.is(State.REPLICA)
                        && status != null
                        && !status.moving().contains(replica.member()))
                .map(replica -> Step.of(replica, "", Kind.RECONNECT))
                .toList();
    }

    static Reason changing(ClusterNodesEntry master) {
        return ReasonCode.SETTLING.because(
                "the copies that confirm the writes of " + Observation.nameOf(master) + " are being changed");
    }

    /** Returns true unless a master is waiting to serve, or changing its members. */
    static boolean areSettled(NodeReport master) {
        Term term = master.term();
        return master.status() == null || (master.is(State.ACTIVE) && term != null && !term.isChanging());
    }

    /** Returns the step that must precede the release of a replica, so that other copies have all that it confirmed. */
    static Optional<Step> replace(Observation seen, NodeReport master, NodeReport leaving, int copies) {
        Term term = master.term();
        return term != null && term.members().contains(leaving.member())
                ? Optional.of(change(master, term, choose(seen, master, term, copies, leaving)))
                : Optional.empty();
    }

    private static Step change(NodeReport master, Term term, List<String> members) {
        return Step.of(master, "", Kind.MEMBERS, term.ballot(), String.join(",", members));
    }

    /**
     * Keeps the members that are still in the shard, and adds current replicas on other machines. A member that is only
     * out of reach stays until another copy takes its place. A member whose address another node has taken goes first.
     */
    private static List<String> choose(
            Observation seen, NodeReport master, Term term, int copies, @Nullable NodeReport leaving) {
        List<NodeReport> replicas = new ArrayList<>(replicasOf(seen, master));
        replicas.remove(leaving);
        List<NodeReport> present = new ArrayList<>(List.of(master));
        replicas.stream().filter(it -> term.members().contains(it.member())).forEach(present::add);
        for (NodeReport replica : replicas) {
            int machine = seen.machineOf(replica.self());
            if (replica.status() != null
                    && seen.canBePromoted(replica.self())
                    && present.stream().noneMatch(other -> seen.machineOf(other.self()) == machine)
                    && !SpareMachines.of(seen).contains(machine)) {
                present.add(replica);
            }
        }
        List<String> members =
                new ArrayList<>(present.stream().map(NodeReport::member).toList());
        CopyStatus status = master.status();
        List<String> addressed = seen.members().stream()
                .filter(node -> seen.machineOf(node) >= 0)
                .map(node -> Term.memberOf(node.id()))
                .toList();
        List<String> likeliestFirst = term.members().stream()
                .sorted(Comparator.comparing(member -> !addressed.contains(member)))
                .toList();
        for (String member : likeliestFirst) {
            if (!members.contains(member)
                    && (status == null || !status.lost().contains(member))
                    && (leaving == null || !leaving.member().equals(member))) {
                members.add(member);
            }
        }
        return members.stream().limit(copies).sorted().toList();
    }

    private static List<NodeReport> replicasOf(Observation seen, NodeReport master) {
        return seen.reports().stream()
                .filter(node -> node.self().masterId().equals(master.id()))
                .toList();
    }
}
