package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import org.springframework.boot.actuate.health.AbstractHealthIndicator;
import org.springframework.boot.actuate.health.Health;

/** The health indicator for Spring Boot 3.5. */
final class ActuatorHealthIndicator extends AbstractHealthIndicator {
    private final RedisDeployment deployment;

    ActuatorHealthIndicator(RedisDeployment deployment) {
        super("Embedded Redis health check failed");
        this.deployment = deployment;
    }

    @Override
    protected void doHealthCheck(Health.Builder health) {
        DeploymentHealth state = DeploymentHealth.of(deployment);
        health.status(state.status()).withDetails(state.nodes());
    }
}
