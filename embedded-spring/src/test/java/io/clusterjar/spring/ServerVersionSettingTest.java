package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerVersion;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextCustomizer;

/** The server version as an annotation attribute and as a property. */
class ServerVersionSettingTest {
    @EmbeddedRedisStandalone(version = ServerVersion.VALKEY_9_1)
    private static class Valkey {}

    @EmbeddedRedisStandalone(version = ServerVersion.VALKEY_9_1)
    private static class SameValkey {}

    @EmbeddedRedisStandalone(version = ServerVersion.REDIS_8_8)
    private static class Redis {}

    private static ContextCustomizer cacheKeyOf(Class<?> testClass) {
        return new DeploymentContextCustomizerFactory().createContextCustomizer(testClass, List.of());
    }

    private static ServerVersion startedWith(String version) {
        try (GenericApplicationContext context = new GenericApplicationContext()) {
            context.getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource(
                            "test", Map.of("clusterjar.enabled", "true", "clusterjar.version", version)));
            new EmbeddedRedisInitializer().initialize(context);
            context.refresh();
            return context.getBean(RedisDeployment.class).node(0).version();
        }
    }

    @Test
    void shouldShareAContextOnlyWhenTheVersionsAreEqual() {
        assertThat(cacheKeyOf(Valkey.class))
                .isEqualTo(cacheKeyOf(SameValkey.class))
                .isNotEqualTo(cacheKeyOf(Redis.class));
    }

    @Test
    void shouldStartTheVersionOfTheProperty() {
        assertThat(startedWith("valkey-8.1")).isEqualTo(ServerVersion.VALKEY_8_1);
        assertThatThrownBy(() -> startedWith("valkey")).hasMessageContaining("version=valkey is not one of [redis-7.2");
    }
}
