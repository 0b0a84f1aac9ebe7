package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.site.rules.Term;
import io.clusterjar.internal.process.ClusterNodesEntry;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * The machines that a resized site does not need: one that has restarted after its removal, or that has yet to be added.
 * Their nodes join the cluster, so that they can be added. They keep no copy.
 *
 * <p>A site stores only its latest {@link ResizeGoal}, and a removed machine gets new node IDs. A machine is therefore
 * spare if it has no member of a shard, and the site has one machine for each shard without it.
 */
final class SpareMachines {
    private SpareMachines() {}

    /** Returns the indexes of the spare machines, including those that do not answer. */
    static Set<Integer> of(Observation seen) {
        ResizeGoal goal = ResizeGoal.of(seen);
        if (goal == null || seen.machines().size() <= goal.shards()) {
            return Set.of();
        }
        List<NodeReport> masters = Ownership.masters(seen);
        List<String> members = masters.stream()
                .flatMap(master -> Objects.requireNonNull(master.term()).everyMember().stream())
                .toList();
        int resized = goal.indexIn(seen);
        Set<Integer> unused = new TreeSet<>();
        Set<Integer> used = new TreeSet<>();
        for (ClusterNodesEntry node : seen.members()) {
            int machine = seen.machineOf(node);
            if (machine >= 0 && !(machine == resized && goal.removes())) {
                boolean isAdded = machine == resized && goal.kind() != ResizeGoal.Kind.REMOVED;
                (isAdded || members.contains(Term.memberOf(node.id())) ? used : unused).add(machine);
            }
        }
        unused.removeAll(used);
        int needed = goal.isReached() ? Math.max(goal.shards(), masters.size()) : goal.shards();
        if (used.size() >= needed) {
            return unused;
        }
        // A machine that has lost its disk has no member either. Only the goal distinguishes the two.
        return unused.contains(resized) && used.size() + unused.size() > needed ? Set.of(resized) : Set.of();
    }

    /** Returns the free nodes of spare or joining machines that know the cluster, but that no copy knows. */
    static List<NodeReport> forgottenNodes(Observation seen) {
        Set<Integer> machines = new TreeSet<>(of(seen));
        ResizeGoal goal = ResizeGoal.of(seen);
        if (goal != null && goal.kind() == ResizeGoal.Kind.ADD) {
            machines.add(goal.indexIn(seen));
        }
        return seen.reports().stream()
                .filter(node ->
                        node.isEmptyMaster() && node.knowsCluster() && machines.contains(seen.machineOf(node.self())))
                .filter(node -> seen.reports().stream()
                        .allMatch(other -> other.isEmptyMaster() || other.entry(node.id()) == null))
                .toList();
    }

    /** Releases the replicas from before a removal, even while a machine is missing, because they can be elected. */
    static Plan plan(Observation seen) {
        List<Step> steps = of(seen).stream()
                .flatMap(machine -> seen.reportsOf(seen.machines().get(machine)).stream())
                .filter(node -> Ownership.masters(seen).stream()
                        .anyMatch(master -> master.id().equals(node.self().masterId())))
                .map(Placement::release)
                .toList();
        return steps.isEmpty() ? Plan.SETTLED : Plan.settling(steps, "a removed machine is giving up its copies");
    }
}
