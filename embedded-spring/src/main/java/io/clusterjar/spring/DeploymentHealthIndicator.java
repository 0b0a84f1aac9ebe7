package io.clusterjar.spring;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.RedisDeployment;
import java.util.Locale;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/** Reports UP while every key has a serving master, with the state of each node as details. */
final class DeploymentHealthIndicator extends AbstractHealthIndicator {
    private final RedisDeployment deployment;

    DeploymentHealthIndicator(RedisDeployment deployment) {
        super("Embedded Redis health check failed");
        this.deployment = deployment;
    }

    @Override
    protected void doHealthCheck(Health.Builder health) {
        boolean serving = deployment instanceof EmbeddedCluster
                ? deployment.isClusterOk()
                : !deployment.masters().isEmpty();
        health.status(serving ? "UP" : "DOWN");
        for (ClusterNode node : deployment.nodes()) {
            health.withDetail(node.name(), node.state().name().toLowerCase(Locale.ROOT));
        }
    }
}
