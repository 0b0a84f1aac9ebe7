package io.clusterjar.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerVersion;
import io.lettuce.core.RedisClient;
import io.lettuce.core.cluster.RedisClusterClient;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** Clients connect with nothing but {@link RedisDeployment#uri()}. */
class ConnectionUriTest {
    private static final String PASSWORD = "p@ss:w/rd #1+é%";

    @Test
    void shouldNameTheMasterOfAStandaloneDeployment() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).start()) {
            assertThat(redis.uri()).isEqualTo("redis://127.0.0.1:" + redis.port());
        }
    }

    @Test
    void shouldConnectAsInTheMigrationGuide() {
        try (EmbeddedRedis redis =
                        EmbeddedRedis.builder().version(ServerVersion.REDIS_7_4).start();
                Jedis jedis = new Jedis(URI.create(redis.uri()))) {
            assertThat(jedis.ping()).isEqualTo("PONG");
        }
    }

    @Test
    void shouldAuthenticateJedisAndLettuceWithAnyPassword() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().password(PASSWORD).start();
                Jedis jedis = new Jedis(URI.create(redis.uri()), 60_000);
                RedisClient lettuce = RedisClient.create(redis.uri())) {
            jedis.set("a", "1");

            assertThat(lettuce.connect().sync().get("a")).isEqualTo("1");
        }
    }

    @Test
    void shouldNameARunningNodeOfACluster() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().replicas(1).start()) {
            cluster.node(0).crash();
            assertThat(cluster.uri()).isEqualTo("redis://" + cluster.node(1).address());

            cluster.node(0).restart();
            cluster.await().fastForward().converged();
            try (RedisClusterClient lettuce = RedisClusterClient.create(cluster.uri());
                    var connection = lettuce.connect()) {
                assertThat(connection.sync().set("a", "1")).isEqualTo("OK");
            }
        }
    }

    @Test
    void shouldLeadLettuceToTheMasterThroughTheSentinels() {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder()
                        .masters("carts")
                        .password(PASSWORD)
                        .start();
                RedisClient lettuce = RedisClient.create(redis.uri())) {
            lettuce.connect().sync().set("a", "1");

            assertThat(redis.masterNamed("carts").execute("GET", "a")).isEqualTo("1");
        }
    }

    @Test
    void shouldPreferAStableEndpoint() {
        try (EmbeddedRedis redis =
                        EmbeddedRedis.builder().stableEndpoints(Duration.ZERO).start();
                EmbeddedCluster cluster =
                        EmbeddedCluster.builder().stableEndpoints(Duration.ZERO).start()) {
            assertThat(redis.uri())
                    .isEqualTo("redis://" + redis.primaryEndpoint().address());
            assertThat(cluster.uri())
                    .isEqualTo("redis://" + cluster.configurationEndpoint().address());
        }
    }

    @Tag("slow")
    @Test
    void shouldUseTheTlsSchemeForEveryTopology() {
        List<DeploymentBuilder<?>> builders =
                List.of(EmbeddedRedis.builder(), EmbeddedCluster.builder(), EmbeddedSentinel.builder());
        for (DeploymentBuilder<?> builder : builders) {
            try (RedisDeployment deployment = builder.tls().start()) {
                assertThat(deployment.uri()).matches("rediss(-sentinel)?://127.*");
            }
        }
    }
}
