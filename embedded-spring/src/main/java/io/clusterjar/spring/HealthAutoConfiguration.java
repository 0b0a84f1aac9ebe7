package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;

/** Registers a health indicator for the embedded Redis under Spring Boot 4. */
@AutoConfiguration
@ConditionalOnProperty("clusterjar.enabled")
@ConditionalOnClass(HealthIndicator.class)
class HealthAutoConfiguration {
    @Bean
    @ConditionalOnEnabledHealthIndicator("embedded-redis")
    HealthIndicator embeddedRedisHealthIndicator(RedisDeployment embeddedRedis) {
        return new DeploymentHealthIndicator(embeddedRedis);
    }
}
