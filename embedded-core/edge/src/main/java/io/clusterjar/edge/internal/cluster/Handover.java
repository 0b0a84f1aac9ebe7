package io.clusterjar.edge.internal.cluster;

import io.clusterjar.edge.internal.cluster.Step.Kind;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.site.rules.CopyStatus;
import io.clusterjar.internal.process.ClusterNodesEntry;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Plans the failovers that take the masters off a machine, one at a time. */
final class Handover {
    private Handover() {}

    /** Returns a settled plan when no master is left that can be handed over. */
    static Plan plan(Observation seen, Address from) {
        List<ClusterNodesEntry> owners = seen.owners();
        long voters = owners.stream()
                .filter(owner ->
                        seen.report(owner.id()) != null || (seen.machineOf(owner) < 0 && !owner.hasFlag("fail")))
                .count();
        if (voters <= owners.size() / 2) {
            return Plan.SETTLED; // a minority has no better place for its masters
        }
        Plan plan = isStillKnownAsOwner(seen, from) || isNeededAsWitness(seen, from)
                ? Plan.waiting(ReasonCode.SETTLING.because("all nodes to know the new master"))
                : Plan.SETTLED;
        for (ClusterNodesEntry master : mastersOn(seen, from)) {
            List<ClusterNodesEntry> reachable = seen.replicasOf(master.id()).stream()
                    .filter(replica -> seen.report(replica.id()) != null)
                    .filter(replica -> !SpareMachines.of(seen).contains(seen.machineOf(replica)))
                    .filter(replica -> accepts(seen.machines().get(seen.machineOf(replica)), from))
                    .toList();
            Optional<NodeReport> successor = reachable.stream()
                    .filter(seen::canBePromoted)
                    .min(Comparator.comparingInt(replica -> mastersOn(
                                    seen,
                                    seen.machines().get(seen.machineOf(replica)).address())
                            .size()))
                    .map(replica -> seen.report(replica.id()));
            String slots = "slots " + master.slots().getFirst();
            if (successor.isPresent()) {
                return Plan.settling(
                        List.of(Step.of(successor.get(), "takes over " + slots, Kind.MANUAL_FAILOVER)),
                        "the failover of " + slots);
            } else if (!reachable.isEmpty()) {
                NodeReport report = seen.report(master.id());
                List<Step> repairs = report == null || !report.is(CopyStatus.State.ACTIVE)
                        ? List.of()
                        : Members.reconnects(seen, report);
                plan = Plan.settling(repairs, "a replica of " + slots + " to be in sync")
                        .and(plan);
            }
        }
        return plan;
    }

    /** Returns true if a node would still redirect clients to a former master on this machine. */
    private static boolean isStillKnownAsOwner(Observation seen, Address from) {
        return seen.machines().stream()
                .filter(machine -> machine.address().equals(from))
                .flatMap(machine -> seen.reportsOf(machine).stream())
                .filter(own -> !own.self().isMaster())
                .anyMatch(own -> seen.reports().stream().anyMatch(node -> node.knowsOwner(own.id())));
    }

    /** Returns true if a new master has yet to compare its data with a copy on this machine. */
    private static boolean isNeededAsWitness(Observation seen, Address from) {
        return seen.machines().stream()
                .filter(machine -> machine.address().equals(from))
                .flatMap(machine -> seen.reportsOf(machine).stream())
                .filter(own -> own.is(CopyStatus.State.REPLICA))
                .map(own -> seen.report(own.self().masterId()))
                .anyMatch(master -> master != null && master.is(CopyStatus.State.WAITING));
    }

    private static boolean accepts(Peer machine, Address from) {
        return machine.state() == Peer.State.ACTIVE && !machine.address().equals(from);
    }

    static List<ClusterNodesEntry> mastersOn(Observation seen, Address machine) {
        return seen.owners().stream()
                .filter(owner -> seen.machineOf(owner) >= 0
                        && seen.machines().get(seen.machineOf(owner)).address().equals(machine))
                .toList();
    }
}
