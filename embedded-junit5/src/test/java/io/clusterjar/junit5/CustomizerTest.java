package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.UnifiedJedis;

/** Customizer settings and differently capitalised parameters reach both the nodes and the injected clients. */
class CustomizerTest {
    private static class Secret implements DeploymentCustomizer<EmbeddedClusterBuilder> {
        @Override
        public void customize(EmbeddedClusterBuilder builder) {
            builder.name("customized").password("from the customizer").config("hz", "30");
        }
    }

    @Test
    @RedisCluster(masters = 1, config = "hz=20", customizer = Secret.class)
    void shouldOverrideAttributesWhenAClusterIsCustomized(EmbeddedCluster cluster, UnifiedJedis jedis) {
        assertThat(cluster.node(0).execute("CONFIG", "GET", "hz")).isEqualTo(List.of("hz", "30"));
        assertThat(cluster.password()).isEqualTo("from the customizer");
        assertThat(jedis.set("k", "v")).isEqualTo("OK");
    }

    private static class MoreReplicas implements DeploymentCustomizer<EmbeddedRedisBuilder> {
        @Override
        public void customize(EmbeddedRedisBuilder builder) {
            builder.replicas(2);
        }
    }

    @Test
    @RedisStandalone(config = "RequirePass = secret", customizer = MoreReplicas.class)
    void shouldPassThePasswordToClientsAndReplicasRegardlessOfCase(EmbeddedRedis redis, UnifiedJedis jedis) {
        assertThat(redis.password()).isEqualTo("secret");
        assertThat(jedis.set("k", "v")).isEqualTo("OK");
        assertThat(redis.replicas()).hasSize(2);
        redis.await().replicated();
    }

    @SimulatedCluster(masters = 1, replicas = 0, seeds = "1", customizer = Secret.class)
    void shouldCustomizeTheClusterOfASimulation(EmbeddedCluster cluster) {
        assertThat(cluster.password()).isEqualTo("from the customizer");
    }
}
