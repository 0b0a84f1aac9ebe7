package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.frameworks.ClientCredentials;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** The Spring integration does not depend on the application's ACL rules or on the commands that it may call. */
class LockedDownNodesTest {
    private static EmbeddedRedis start() {
        return EmbeddedRedis.builder()
                .config("user", "default off")
                .config("user", "app on >secret ~* +get +set")
                .config("rename-command", "INFO \"\"\nACL \"\"")
                .startStepped(1);
    }

    @Test
    void shouldPublishMetricsWhenInfoIsDisabled() {
        try (EmbeddedRedis redis = start()) {
            MeterRegistry registry = new SimpleMeterRegistry();
            new NodeMeters(redis).bindTo(registry);
            redis.initialMaster().execute("SET", "k", "v");

            assertThat(registry.get("clusterjar.memory.used").gauge().value()).isPositive();
            assertThat(registry.get("clusterjar.commands").functionTimer().count())
                    .isPositive();
        }
    }

    @Test
    void shouldKeepTheUserOfTheApplicationWhenAclIsDisabled() {
        StandardEnvironment environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .addFirst(new MapPropertySource(
                        "test", Map.of("spring.data.redis.username", "app", "spring.data.redis.password", "secret")));
        try (EmbeddedRedis redis = start()) {
            assertThat(ClientLogin.of(environment).validIn(redis).credentials())
                    .isEqualTo(new ClientCredentials("app", "secret"));
        }
    }
}
