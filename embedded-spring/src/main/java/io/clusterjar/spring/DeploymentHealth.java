package io.clusterjar.spring;

import io.clusterjar.ClusterNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.frameworks.DeploymentMode;
import io.clusterjar.internal.deployment.OperationalState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * What the health indicators report.
 *
 * @param status UP while every key has a master that serves reads and writes, or a replica of an outside master that
 *     serves reads, and otherwise DOWN
 * @param nodes the state of each node, by name, and the {@code reasons} for a status of DOWN
 */
record DeploymentHealth(String status, Map<String, String> nodes) {
    static DeploymentHealth of(RedisDeployment deployment) {
        Map<String, String> details = new LinkedHashMap<>();
        List<String> reasons = new ArrayList<>();
        boolean anyServes = false;
        boolean slotOwnersServe = true;
        for (ClusterNode node : deployment.nodes()) {
            OperationalState state = OperationalState.of(Handles.server(node));
            details.put(node.name(), state.state().name().toLowerCase(Locale.ROOT));
            state.outage().ifPresent(outage -> reasons.add(node.name() + ": " + outage));
            if (state.outage().isEmpty()) {
                anyServes |= state.isMaster() || node.master().isEmpty();
            } else if (state.isRunning() && state.isMaster() && !node.slots().isEmpty()) {
                slotOwnersServe = false;
            }
        }
        boolean serving = DeploymentMode.of(deployment) == DeploymentMode.CLUSTER
                ? deployment.isClusterOk() && slotOwnersServe
                : anyServes;
        if (!serving && !reasons.isEmpty()) {
            details.put("reasons", String.join("; ", reasons));
        }
        return new DeploymentHealth(serving ? "UP" : "DOWN", details);
    }
}
