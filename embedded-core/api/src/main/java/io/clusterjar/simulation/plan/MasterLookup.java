package io.clusterjar.simulation.plan;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisDeployment;
import java.util.Optional;

/** Finds the master that the simulated clients use for a key. */
final class MasterLookup {
    private MasterLookup() {}

    /** In a standalone deployment the clients send every key to the first running master. */
    static Optional<ClusterNode> find(RedisDeployment deployment, String key) {
        return deployment instanceof EmbeddedRedis
                ? deployment.masters().stream().findFirst()
                : deployment.findMasterOf(key);
    }
}
