package io.clusterjar.edge.internal.cluster;

import java.util.List;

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

    boolean isSettled() {
        return pending.isEmpty();
    }
}
