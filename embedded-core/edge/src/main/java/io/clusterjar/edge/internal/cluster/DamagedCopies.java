package io.clusterjar.edge.internal.cluster;

import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.engine.site.DamageMarker;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The nodes with a {@link DamageMarker}. While there is one, no slot restarts empty. A damaged node does not know which
 * shard it had, so each marker protects all slots.
 */
final class DamagedCopies {
    private DamagedCopies() {}

    static boolean exist(Observation seen) {
        return !markedNodes(seen).isEmpty();
    }

    /** Returns the plan that keeps slots without a copy down. {@code slots} names them. */
    static Plan hold(Observation seen, String slots) {
        String places = markedNodes(seen).stream()
                .map(node -> Objects.requireNonNull(node.damagedIn()).replaceFirst("node-\\d+$", "node-*")
                        + "/damaged-* on "
                        + seen.machines().get(seen.machineOf(node.self())).address())
                .distinct()
                .collect(Collectors.joining(", "));
        return Plan.waiting(ReasonCode.QUORUM_LOST.because("no intact copy of " + slots
                + " is left. The damaged files were set aside in " + places + ". Keep them, because an AOF among them"
                + " can be intact. To continue with those slots empty, call acceptDataLoss() or run `clusterjar edge"
                + " accept-data-loss`. Then restore a backup, or copy the keys from that AOF"));
    }

    /** Returns the steps that remove the markers. */
    static List<Step> dismissals(Observation seen) {
        return markedNodes(seen).stream()
                .map(node -> Step.of(node, "", Step.Kind.DISMISS, node.id()))
                .toList();
    }

    /** Adds the removal of the markers to a plan, if every shard serves and has its copies. */
    static Plan dismissIfRecovered(Observation seen, Plan plan) {
        return plan.isSettled() && exist(seen) && seen.isFounded() && ServiceProblems.unservedSlots(seen) == null
                ? plan.and(new Plan(dismissals(seen), null))
                : plan;
    }

    private static List<NodeReport> markedNodes(Observation seen) {
        return seen.reports().stream().filter(node -> node.damagedIn() != null).toList();
    }
}
