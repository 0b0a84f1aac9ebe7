package io.clusterjar.frameworks;

import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.deployment.DeploymentTopology;

/** The topology that a user declares, and that a client must be configured for. */
public enum DeploymentMode {
    CLUSTER("a cluster"),
    STANDALONE("a standalone deployment"),
    SENTINEL("a Sentinel deployment");

    private final String phrase;

    DeploymentMode(String phrase) {
        this.phrase = phrase;
    }

    public static DeploymentMode of(RedisDeployment deployment) {
        DeploymentTopology topology = Handles.deployment(deployment).topology();
        return topology.isCluster() ? CLUSTER : topology.masterNames().isEmpty() ? STANDALONE : SENTINEL;
    }

    DeploymentBuilder<?> newBuilder() {
        return switch (this) {
            case CLUSTER -> EmbeddedCluster.builder();
            case STANDALONE -> EmbeddedRedis.builder();
            case SENTINEL -> EmbeddedSentinel.builder();
        };
    }

    /** Returns a noun phrase for messages, such as {@code a cluster}. */
    public String phrase() {
        return phrase;
    }
}
