package io.clusterjar.edge.internal.cluster;

import io.clusterjar.edge.internal.cluster.Step.Kind;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.engine.site.rules.CopyStatus;
import io.clusterjar.engine.site.rules.RestartHold;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.internal.process.ClusterNodesEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Forgets lost nodes, and founds a shard again if no copy has a position, so that there can be no election. Its data is
 * then gone, or from a server that keeps no position.
 */
final class Recovery {
    private static final String REPLACES_LOST = "replaces its master, which has lost its data";

    private final Observation seen;
    private final List<Step> steps = new ArrayList<>();

    /** The shards that stay down, because their only data may have been set aside. */
    private final List<String> held = new ArrayList<>();

    private Recovery(Observation seen) {
        this.seen = seen;
    }

    static Plan plan(Observation seen) {
        Recovery recovery = new Recovery(seen);
        Plan pending = Plan.SETTLED;
        for (ClusterNodesEntry lost : seen.lostNodes()) {
            if (recovery.stillOwnsSlots(lost)) {
                recovery.replace(lost);
                String loss = "the master of slots " + lost.slots().getFirst() + " has lost its data";
                pending = seen.isComplete()
                        ? Plan.settling(List.of(), loss)
                        : Plan.waitingForPeers(loss + ", and its replacement may need ", seen);
            } else {
                recovery.forget(lost, "");
            }
        }
        if (!recovery.held.isEmpty()) {
            pending = DamagedCopies.hold(seen, String.join(" and ", recovery.held));
        } else if (pending.isSettled() && !recovery.steps.isEmpty()) {
            pending = Plan.settling(List.of(), "former node IDs are being forgotten");
        }
        return pending.withSteps(recovery.steps);
    }

    /** Plans for a missing master of which no reachable replica has a position. */
    static Plan planWithoutHistory(Observation seen, ClusterNodesEntry master) {
        if (seen.isLost(master.id())) {
            return Plan.SETTLED;
        }
        NodeReport best = mostComplete(seen.reports().stream()
                .filter(node -> node.self().masterId().equals(master.id()) && node.knowsOwner(master.id()))
                .filter(node -> node.keys() > 0 && !node.is(CopyStatus.State.INCOMPLETE))
                .toList());
        Recovery recovery = new Recovery(seen);
        if (best != null && seen.hasMajority()) {
            recovery.promote(best, "replaces its missing master", RestartHold.LONG_PATIENCE);
        }
        return new Plan(
                recovery.steps,
                ReasonCode.QUORUM_LOST.because(
                        "no copy of " + Observation.nameOf(master) + " is reachable. " + Vacancy.REMEDY));
    }

    private boolean stillOwnsSlots(ClusterNodesEntry lost) {
        SlotSet slots = Observation.slotsOf(lost);
        for (ClusterNodesEntry other :
                Stream.concat(seen.owners().stream(), seen.lostNodes().stream()).toList()) {
            if (other.epoch() > lost.epoch() || (other.epoch() == lost.epoch() && !seen.isLost(other.id()))) {
                slots.removeAll(Observation.slotsOf(other));
            }
        }
        return !slots.isEmpty();
    }

    private void replace(ClusterNodesEntry lost) {
        if (Vacancy.hasHistory(seen, lost)) {
            return;
        }
        List<NodeReport> candidates = new ArrayList<>();
        for (ClusterNodesEntry replica : seen.replicasOf(lost.id())) {
            NodeReport report = seen.report(replica.id());
            if (report == null && (seen.isAbsent(replica) || !replica.hasFlag("fail"))) {
                return; // it may have the only copy
            } else if (report != null && report.knowsOwner(lost.id())) {
                candidates.add(report);
            }
        }
        NodeReport best = mostComplete(candidates);
        if (best != null && best.keys() > 0) {
            promote(best, REPLACES_LOST, 0);
            return;
        }
        if (!seen.isComplete()) {
            return; // a former master may have the only copy
        }
        for (NodeReport former : seen.reports()) {
            if (former.keys() > 0 && Observation.overlap(former.self(), lost)) {
                steps.add(Step.of(former, "keeps its slots, because its successor has lost its data", Kind.BUMP_EPOCH));
                return;
            }
        }
        if (DamagedCopies.exist(seen)) {
            held.add(Observation.nameOf(lost));
        } else if (best != null) {
            promote(best, REPLACES_LOST, 0);
        } else {
            forget(lost, "forgets the master of slots " + lost.slots().getFirst() + ", of which no copy is left");
        }
    }

    /**
     * Compares offsets, or key counts if a replica with data has restarted and lost its offset.
     *
     * <p>The shard's election cannot make this choice. It orders copies by their positions, and a replica without one
     * cannot be a candidate. These replicas have no position in the shard's history, but may have its only data: they
     * have followed a real server, or were stored by a release that kept no position.
     */
    private static @Nullable NodeReport mostComplete(List<NodeReport> replicas) {
        boolean haveOffsets = replicas.stream().allMatch(node -> node.keys() == 0 || node.offset() > 1);
        return replicas.stream()
                .max(Comparator.comparing((NodeReport node) -> node.keys() > 0)
                        .thenComparingLong(node -> haveOffsets ? node.offset() : node.keys())
                        .thenComparing(NodeReport::id))
                .orElse(null);
    }

    private void promote(NodeReport replica, String event, int patience) {
        if (replica.status() != null) {
            steps.add(Step.of(replica, "", Kind.RELEASE).after(patience));
        }
        steps.add(Step.of(replica, event, Kind.TAKEOVER).after(patience));
    }

    /** A replica cannot forget its master. It follows the successor by gossip, or else is reset by the placement. The patience covers reports that contradict each other. */
    private void forget(ClusterNodesEntry lost, String event) {
        for (NodeReport node : seen.reports()) {
            if (node.entry(lost.id()) != null && !node.self().masterId().equals(lost.id())) {
                steps.add(Step.of(node, event, Kind.FORGET, lost.id()).after(1));
            }
        }
    }
}
