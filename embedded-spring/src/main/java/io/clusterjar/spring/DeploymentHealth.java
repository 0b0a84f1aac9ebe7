package io.clusterjar.spring;

import io.clusterjar.ClusterNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.DeploymentMode;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * What the health indicators report.
 *
 * @param status UP while every key has a serving master, and otherwise DOWN
 * @param nodes the state of each node, by name
 */
record DeploymentHealth(String status, Map<String, String> nodes) {
    static DeploymentHealth of(RedisDeployment deployment) {
        boolean serving = DeploymentMode.of(deployment) == DeploymentMode.CLUSTER
                ? deployment.isClusterOk()
                : !deployment.masters().isEmpty();
        Map<String, String> nodes = new LinkedHashMap<>();
        for (ClusterNode node : deployment.nodes()) {
            nodes.put(node.name(), node.state().name().toLowerCase(Locale.ROOT));
        }
        return new DeploymentHealth(serving ? "UP" : "DOWN", nodes);
    }
}
