package io.clusterjar.docs;

import static io.clusterjar.assertj.ClusterAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.Journal;
import io.clusterjar.junit5.RedisCluster;
import io.clusterjar.junit5.RedisClusterExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.UnifiedJedis;

/** The snippets of the JUnit page and the annotation reference. */
class JunitPageTest {
    @RegisterExtension
    static final RedisClusterExtension REDIS = RedisClusterExtension.builder()
            .replicas(1)
            .customize(builder -> builder.eventLoops(2))
            .build();

    static class FiveMasters implements DeploymentCustomizer<EmbeddedClusterBuilder> {
        @Override
        public void customize(EmbeddedClusterBuilder builder) {
            builder.masters(5);
        }
    }

    @Test
    @RedisCluster(customizer = FiveMasters.class)
    void shouldApplyTheCustomizer(EmbeddedCluster cluster) {
        assertEquals(5, cluster.masters().size());
    }

    @Test
    void shouldAssertOnClusterAndJournal(UnifiedJedis jedis, Journal journal) {
        EmbeddedCluster cluster = REDIS.cluster();
        jedis.set("cart:42", "book");
        cluster.await().converged();

        assertThat(cluster).hasReplicas(3).masterOf("cart:42").hasKey("cart:42");
        assertThat(journal).received("SET").onKey("cart:*").once();
    }
}
