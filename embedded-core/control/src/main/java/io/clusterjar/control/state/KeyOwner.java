package io.clusterjar.control.state;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.RedisDeployment;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.TopologyStrategy;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The nodes that hold a key. */
record KeyOwner(
        @JsonPropertyDescription("The key.") String key,

        @JsonPropertyDescription("The key's slot. Null without cluster mode.") @Nullable
        Integer slot,

        @JsonPropertyDescription("The running master that serves the key, or null if there is none.") @Nullable
        String master,

        @JsonPropertyDescription("The running replicas of that master.")
        List<String> replicas) {
    static KeyOwner of(TopologyStrategy topology, String key) {
        topology.requireKeyIdentifiesMaster();
        RedisDeployment deployment = topology.deployment();
        String selector = topology.masterNames().isEmpty() ? key : masterName(topology.masterNames(), key);
        return deployment.queryAtomically(() -> {
            Optional<ClusterNode> master = deployment.findMasterOf(selector);
            return new KeyOwner(
                    key,
                    topology.hasSlots() ? EmbeddedCluster.slotOf(key) : null,
                    master.map(ClusterNode::name).orElse(null),
                    master.map(deployment::replicasOf).orElse(List.of()).stream()
                            .map(ClusterNode::name)
                            .toList());
        });
    }

    private static String masterName(List<String> names, String key) {
        if (names.size() == 1) {
            return names.getFirst();
        }
        if (!names.contains(key)) {
            throw ApiException.invalid(
                    "key", "key=" + ApiException.quote(key) + " must be one of the master names " + names);
        }
        return key;
    }
}
