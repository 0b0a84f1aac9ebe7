package io.clusterjar.frameworks.recovery;

import io.clusterjar.ClusterNode;
import io.clusterjar.RedisDeployment;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the ports at which clients reach nodes. */
final class NodePorts {
    private NodePorts() {}

    /** Returns the ports of the replicas, including those in client views. */
    static Set<Integer> ofReplicas(RedisDeployment deployment) {
        return of(deployment, deployment.replicas());
    }

    static Set<Integer> of(RedisDeployment deployment, List<ClusterNode> nodes) {
        Set<Integer> ports = new HashSet<>();
        for (ClusterNode node : nodes) {
            ports.add(node.port());
            deployment.clientViews().forEach(view -> ports.add(view.portOf(node)));
        }
        return ports;
    }
}
