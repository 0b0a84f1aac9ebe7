package io.clusterjar.spring;

import io.clusterjar.edge.EdgeClient;
import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.edge.EdgeHealth;
import io.clusterjar.edge.EdgeMetrics;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.EdgeRedisBuilder;
import io.clusterjar.edge.Outbox;
import io.clusterjar.edge.internal.options.EdgeDescription;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;

/**
 * Starts an edge machine from the {@code clusterjar.edge.*} properties. Spring loads this class only if they are set.
 * {@link ConfiguredDeployments} connects the application's clients, and makes the machine close after them.
 */
@AutoConfiguration(before = ApplicationAvailabilityAutoConfiguration.class)
@Conditional(EdgeProperties.Enabled.class)
class EdgeAutoConfiguration {
    @Bean
    EdgeEventRelay clusterjarEdgeEvents(ApplicationContext context, ObjectProvider<Consumer<EdgeEvent>> listeners) {
        return new EdgeEventRelay(context, listeners);
    }

    @Bean
    GeneratedPassword clusterjarEdgePassword() {
        return new GeneratedPassword();
    }

    @Bean(EdgeProperties.BEAN)
    EdgeRedis clusterjarEdge(
            Environment environment,
            EdgeEventRelay events,
            GeneratedPassword password,
            ObjectProvider<EdgeRedisCustomizer> customizers) {
        EdgeProperties.rejectTestProperties(environment);
        EdgeDescription description = EdgeBinder.bind(environment);
        // The context closes the machine, after the application's graceful shutdown.
        EdgeRedisBuilder builder = description.builder().shutdownHook(false).listener(events::accept);
        password.offerTo(builder);
        customizers.orderedStream().forEach(customizer -> customizer.customize(builder));
        return description.start(builder);
    }

    @Bean(destroyMethod = "")
    EdgeClient clusterjarEdgeClient(@Qualifier(EdgeProperties.BEAN) EdgeRedis edge) {
        return edge.client();
    }

    @Bean
    @Conditional(EdgeProperties.HasOutbox.class)
    Outbox clusterjarEdgeOutbox(@Qualifier(EdgeProperties.BEAN) EdgeRedis edge) {
        return edge.outbox();
    }

    @Bean
    @ConditionalOnMissingBean(ApplicationAvailability.class)
    EdgeAvailability clusterjarEdgeAvailability(@Qualifier(EdgeProperties.BEAN) EdgeRedis edge) {
        return new EdgeAvailability(edge);
    }

    private static String status(EdgeHealth health) {
        return health.isReady() ? "UP" : "DOWN";
    }

    private static Map<String, Object> details(EdgeHealth health) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("live", health.isLive());
        details.put("ready", health.isReady());
        details.put("reasons", health.reasons());
        details.put("reasonCodes", health.reasonCodes());
        health.replicatedDataAge().ifPresent(age -> details.put("replicatedDataAgeSeconds", age.toSeconds()));
        return details;
    }

    @ConditionalOnClass(MeterBinder.class)
    static class Meters {
        @Bean
        MeterBinder clusterjarEdgeMeters(@Qualifier(EdgeProperties.BEAN) EdgeRedis edge) {
            return new EdgeMetrics(edge);
        }
    }

    /** Hides the generated password from the actuator, even if that is configured to show values. */
    @ConditionalOnClass(SanitizingFunction.class)
    static class Sanitizing {
        @Bean
        SanitizingFunction clusterjarEdgeSanitizer(GeneratedPassword password) {
            return data -> password.occursIn(data.getValue()) ? data.withValue(SanitizableData.SANITIZED_VALUE) : data;
        }
    }

    /** The health indicator for Spring Boot 4. */
    @ConditionalOnClass(HealthIndicator.class)
    @Conditional(ActuatorHealthAutoConfiguration.IndicatorEnabled.class)
    static class Indicator {
        @Bean
        HealthIndicator embeddedRedisHealthIndicator(@Qualifier(EdgeProperties.BEAN) EdgeRedis edge) {
            return () -> {
                EdgeHealth health = edge.health();
                return Health.status(status(health))
                        .withDetails(details(health))
                        .build();
            };
        }
    }

    /** The health indicator for Spring Boot 3.5. */
    @ConditionalOnClass(org.springframework.boot.actuate.health.HealthIndicator.class)
    @ConditionalOnMissingClass("org.springframework.boot.health.contributor.HealthIndicator")
    @Conditional(ActuatorHealthAutoConfiguration.IndicatorEnabled.class)
    static class ActuatorIndicator {
        @Bean
        org.springframework.boot.actuate.health.HealthIndicator embeddedRedisHealthIndicator(
                @Qualifier(EdgeProperties.BEAN) EdgeRedis edge) {
            return () -> {
                EdgeHealth health = edge.health();
                return org.springframework.boot.actuate.health.Health.status(status(health))
                        .withDetails(details(health))
                        .build();
            };
        }
    }
}
