package io.clusterjar.frameworks;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What nodes are told that annotations speak of. */
class DeclaredNodesTest {
    @Test
    void shouldHaveNoPasswordWhenRequirepassIsAnEmptyQuotedValue() {
        EmbeddedRedisBuilder builder = EmbeddedRedis.builder().replicas(1);
        DeclaredNodes.of(0, new String[] {"requirepass=\"\""}, "", new int[0]).applyTo(builder);
        try (EmbeddedRedis redis = builder.startStepped(1)) {
            assertThat(redis.password()).isEmpty();
            assertThat(redis.node(1).execute("CONFIG", "GET", "masterauth")).isEqualTo(List.of("masterauth", ""));
        }
    }

    @Test
    void shouldHaveTheirPasswordAlsoWhenReplicasComeAsAnotherUser() {
        String[] config = {"masteruser=repl", "masterauth=pw", "user=repl on >pw ~* &* +@all"};
        EmbeddedRedisBuilder builder = EmbeddedRedis.builder().replicas(1);
        DeclaredNodes.of(0, config, "secret", new int[0]).applyTo(builder);
        try (EmbeddedRedis redis = builder.startStepped(1)) {
            assertThat(redis.password()).isEqualTo("secret");
            assertThat(redis.node(1).execute("CONFIG", "GET", "masterauth")).isEqualTo(List.of("masterauth", "pw"));
        }
    }
}
