package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Registers a health indicator for the embedded Redis under Spring Boot 3.5. */
@AutoConfiguration
@ConditionalOnProperty("clusterjar.enabled")
@ConditionalOnClass(HealthIndicator.class)
@ConditionalOnMissingClass("org.springframework.boot.health.contributor.HealthIndicator")
class ActuatorHealthAutoConfiguration {
    @Bean
    @Conditional(IndicatorEnabled.class)
    HealthIndicator embeddedRedisHealthIndicator(RedisDeployment embeddedRedis) {
        return new ActuatorHealthIndicator(embeddedRedis);
    }

    /** Reads the same properties as {@code @ConditionalOnEnabledHealthIndicator}, which is in a further artifact. */
    static final class IndicatorEnabled implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            Environment properties = context.getEnvironment();
            boolean byDefault = properties.getProperty("management.health.defaults.enabled", Boolean.class, true);
            return properties.getProperty("management.health.embedded-redis.enabled", Boolean.class, byDefault);
        }
    }
}
