package io.clusterjar.simulation;

import io.clusterjar.ClusterNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.internal.deployment.Deployment;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The final phase of a run. Within a time limit, all nodes must agree on slot ownership, masters must have distinct
 * epochs, and replicas must have the same data as their masters.
 */
final class ConvergenceCheck {
    private static final String NAME = "converges";
    private static final Duration STEP = Duration.ofMillis(500);

    private final SeedRun run;
    private final Duration limit;

    ConvergenceCheck(SeedRun run, Duration limit) {
        this.run = run;
        this.limit = limit;
    }

    void await() {
        Duration waited = Duration.ZERO;
        String problem = findProblem();
        while (problem != null && !run.hasFailed()) {
            if (waited.compareTo(limit) >= 0) {
                run.fail(
                        NAME,
                        "the deployment did not converge within " + Durations.format(limit) + " of healing: " + problem
                                + "\nIf it needs more virtual time, raise Simulation.convergence(..)");
                return;
            }
            run.advance(STEP);
            waited = waited.plus(STEP);
            problem = findProblem();
        }
    }

    private @Nullable String findProblem() {
        RedisDeployment deployment = run.deployment();
        Deployment internal = Handles.deployment(deployment);
        boolean cluster = internal.topology().isCluster();
        if (!run.unhealedFaults().isEmpty()) {
            return "faults are still being repaired: " + run.unhealedFaults();
        }
        for (ServerNode node : deployment.servers()) {
            if (!node.isRunning()) {
                return node + " is not running"; // blocked on a slow disk, or has just exited
            }
        }
        if (!internal.query(internal.topology()::isConsistent)) { // no write follows, so NOREPLICAS does not matter
            return (cluster ? "the nodes do not agree on the slots, or " : "") + "replicas are behind their masters";
        }
        Map<Long, ClusterNode> epochs = new LinkedHashMap<>();
        for (ClusterNode master : deployment.masters()) {
            ClusterNode other = epochs.put(master.configEpoch(), master);
            if (other != null && cluster) {
                return other + " and " + master + " both have epoch " + master.configEpoch();
            }
        }
        for (ClusterNode node : deployment.nodes()) {
            ClusterNode master = node.master().orElse(null);
            if (master != null && !fingerprint(node).equals(fingerprint(master))) {
                return node + " has different data from its master " + master;
            }
        }
        return null;
    }

    private static String fingerprint(ClusterNode node) {
        return Handles.server(node).managedNode().fingerprint();
    }
}
