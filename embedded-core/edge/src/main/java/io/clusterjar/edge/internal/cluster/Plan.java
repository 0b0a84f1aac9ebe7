package io.clusterjar.edge.internal.cluster;

import java.util.List;
import java.util.stream.Stream;

/**
 * The next commands for all machines.
 *
 * @param pending what keeps the cluster from its intended placement, or an empty string
 */
record Plan(List<Step> steps, String pending) {
    static final Plan SETTLED = new Plan(List.of(), "");

    static Plan waiting(String reason) {
        return new Plan(List.of(), reason);
    }

    /** Returns the steps of both plans, and the first reason. */
    Plan and(Plan other) {
        return new Plan(
                Stream.concat(steps.stream(), other.steps.stream()).toList(), isSettled() ? other.pending : pending);
    }

    boolean isSettled() {
        return pending.isEmpty();
    }
}
