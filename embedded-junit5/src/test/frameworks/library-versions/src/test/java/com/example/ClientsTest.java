package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentBuilder;
import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.EmbeddedSentinelBuilder;
import io.clusterjar.RedisDeployment;
import io.clusterjar.Tls;
import io.clusterjar.junit5.RedisCluster;
import io.clusterjar.junit5.RedisSentinel;
import io.clusterjar.junit5.RedisStandalone;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.api.sync.RedisStringCommands;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import io.lettuce.core.masterreplica.StatefulRedisMasterReplicaConnection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import redis.clients.jedis.UnifiedJedis;

/** Uses the injected clients with each topology and each kind of authentication. */
class ClientsTest {
    /** Only a source of PEM files. Its client certificate names no host, like one from production. */
    private static EmbeddedRedis issuer;

    private record Client(BiConsumer<String, String> writer, UnaryOperator<String> reader) {}

    @BeforeAll
    static void issueCertificates() {
        issuer = EmbeddedRedis.builder().tls().start();
    }

    @AfterAll
    static void deleteCertificates() {
        issuer.close();
    }

    private static void secure(DeploymentBuilder<?> builder) {
        Tls tls = issuer.tls();
        builder.aclFile("classpath:users.acl")
                .password("shop-secret")
                .config("tls-auth-clients", "yes")
                .tls(
                        tls.clientCertificate().toString(),
                        tls.clientKey().toString(),
                        tls.caCertificate().toString());
    }

    static class SecureStandalone implements DeploymentCustomizer<EmbeddedRedisBuilder> {
        @Override
        public void customize(EmbeddedRedisBuilder builder) {
            secure(builder);
        }
    }

    static class SecureCluster implements DeploymentCustomizer<EmbeddedClusterBuilder> {
        @Override
        public void customize(EmbeddedClusterBuilder builder) {
            secure(builder);
        }
    }

    static class SecureSentinel implements DeploymentCustomizer<EmbeddedSentinelBuilder> {
        @Override
        public void customize(EmbeddedSentinelBuilder builder) {
            secure(builder.configFile("classpath:sentinel.conf"));
        }
    }

    @Test
    @RedisStandalone(password = "secret", tls = true)
    void shouldConnectWithAPasswordAndTls(
            EmbeddedRedis redis, UnifiedJedis jedis, RedisCommands<String, String> lettuce, RedissonClient redisson) {
        store(redis, clients(jedis, lettuce, redisson));
    }

    @Test
    @RedisStandalone(customizer = SecureStandalone.class)
    void shouldConnectToANodeWithAUserAndOwnCertificates(
            EmbeddedRedis redis, UnifiedJedis jedis, RedisCommands<String, String> lettuce, RedissonClient redisson) {
        assertThat(redis.username()).isEqualTo("shop");
        store(redis, clients(jedis, lettuce, redisson));
    }

    @Test
    @RedisCluster(masters = 2, customizer = SecureCluster.class)
    void shouldConnectToAClusterWithAUserAndOwnCertificates(
            EmbeddedCluster cluster,
            UnifiedJedis jedis,
            RedisAdvancedClusterCommands<String, String> lettuce,
            RedissonClient redisson) {
        store(cluster, clients(jedis, lettuce, redisson));
    }

    @Test
    @RedisSentinel(sentinels = 1, customizer = SecureSentinel.class)
    void shouldConnectToSentinelsWithAUserAndOwnCertificates(
            EmbeddedSentinel redis,
            UnifiedJedis jedis,
            RedisCommands<String, String> lettuce,
            RedissonClient redisson,
            StatefulRedisMasterReplicaConnection<String, String> masterReplica) {
        assertThat(redis.sentinelUsername()).isEqualTo("clusterjar");
        store(redis, clients(jedis, lettuce, redisson));
        assertThat(masterReplica.sync().get("cart")).isEqualTo("book");
    }

    @Test
    @RedisCluster(replicas = 1, password = "secret")
    void shouldFollowAClusterFailover(
            EmbeddedCluster cluster,
            UnifiedJedis jedis,
            RedisAdvancedClusterCommands<String, String> lettuce,
            RedissonClient redisson) {
        failOver(cluster, cluster.masterOf("cart"), "cart", clients(jedis, lettuce, redisson));
    }

    @Test
    @RedisSentinel(password = "secret", sentinelConfig = "requirepass=guarded")
    void shouldFollowASentinelFailover(
            EmbeddedSentinel redis,
            UnifiedJedis jedis,
            RedisCommands<String, String> lettuce,
            RedissonClient redisson) {
        failOver(redis, redis.masterNamed("mymaster"), "mymaster", clients(jedis, lettuce, redisson));
    }

    private static List<Client> clients(
            UnifiedJedis jedis, RedisStringCommands<String, String> lettuce, RedissonClient redisson) {
        return List.of(
                new Client(jedis::set, jedis::get),
                new Client(lettuce::set, lettuce::get),
                new Client(
                        (key, value) ->
                                redisson.getBucket(key, StringCodec.INSTANCE).set(value),
                        key -> redisson.<String>getBucket(key, StringCodec.INSTANCE)
                                .get()));
    }

    private static void store(RedisDeployment deployment, List<Client> clients) {
        for (Client client : clients) {
            for (String value : List.of("pen", "book")) {
                client.writer.accept("cart", value);
                deployment.await().replicated();
                assertThat(client.reader.apply("cart")).isEqualTo(value);
            }
        }
    }

    private static void failOver(
            RedisDeployment deployment, ClusterNode master, String keyOrName, List<Client> clients) {
        store(deployment, clients);
        master.crash();
        ClusterNode promoted =
                deployment.await().fastForward().masterOf(keyOrName).isNot(master);

        for (Client client : clients) {
            promoted.execute("DEL", "cart");
            client.writer.accept("cart", "pen");
            assertThat(promoted.execute("GET", "cart")).isEqualTo("pen");
        }
    }
}
