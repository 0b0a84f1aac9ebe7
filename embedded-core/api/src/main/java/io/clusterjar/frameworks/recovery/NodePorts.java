package io.clusterjar.frameworks.recovery;

import io.clusterjar.ClusterNode;
import io.clusterjar.RedisDeployment;
import java.util.HashSet;
import java.util.Set;

/** Finds the ports at which clients reach nodes. */
final class NodePorts {
    private NodePorts() {}

    /** Returns the ports of the replicas, including those in client views. */
    static Set<Integer> ofReplicas(RedisDeployment deployment) {
        Set<Integer> ports = new HashSet<>();
        for (ClusterNode replica : deployment.replicas()) {
            ports.add(replica.port());
            deployment.clientViews().forEach(view -> ports.add(view.portOf(replica)));
        }
        return ports;
    }
}
