package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.RedisClusterClient;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.exceptions.JedisAccessControlException;

/** Clients authenticate as a restricted ACL user, and remain that user after a failover. */
@RedisCluster(
        masters = 3,
        replicas = 1,
        config = {
            "user = app on >secret ~app:* +@read +@write +@connection +cluster +command",
            "user = default on nopass ~* &* +@all"
        })
@SuppressWarnings("deprecation")
class AclUserWithClientsTest {
    private static final String USER = "app";
    private static final String PASSWORD = "secret";

    private static void failOver(EmbeddedCluster cluster) {
        cluster.await().replicated();
        ClusterNode old = cluster.masterOf("app:k");
        old.crash();
        cluster.await().fastForward().masterOf("app:k").isNot(old);
    }

    @Test
    void shouldKeepTheUserAfterFailoverWithJedis(EmbeddedCluster cluster) {
        ClusterNode node = cluster.node(1);
        var settings = DefaultJedisClientConfig.builder()
                .timeoutMillis(60_000)
                .user(USER)
                .password(PASSWORD)
                .build();
        // Jedis divides the retry time among the attempts, so many attempts keep its backoff short.
        try (JedisCluster jedis = new JedisCluster(
                Set.of(new HostAndPort(node.host(), node.port())), settings, 50, Duration.ofSeconds(60))) {
            jedis.set("app:k", "before");
            failOver(cluster);
            assertThat(jedis.get("app:k")).isEqualTo("before");
            assertThatThrownBy(() -> jedis.get("k"))
                    .isInstanceOf(JedisAccessControlException.class)
                    .hasMessageContaining("NOPERM No permissions to access a key");
        }
    }

    @Tag("slow")
    @Test
    void shouldKeepTheUserAfterFailoverWithLettuce(EmbeddedCluster cluster) {
        ClusterNode node = cluster.node(1);
        RedisURI uri = RedisURI.builder()
                .withHost(node.host())
                .withPort(node.port())
                .withAuthentication(USER, PASSWORD.toCharArray())
                .build();
        try (RedisClusterClient client = RedisClusterClient.create(uri);
                var connection = client.connect()) {
            connection.sync().set("app:k", "before");
            failOver(cluster);
            client.refreshPartitions();
            assertThat(connection.sync().get("app:k")).isEqualTo("before");
            assertThatThrownBy(() -> connection.sync().get("k"))
                    .isInstanceOf(RedisCommandExecutionException.class)
                    .hasMessageContaining("NOPERM No permissions to access a key");
        }
    }

    @Tag("slow")
    @Test
    void shouldKeepTheUserAfterFailoverWithRedisson(EmbeddedCluster cluster) {
        Config config = new Config();
        config.setUsername(USER).setPassword(PASSWORD);
        config.useClusterServers()
                .setScanInterval(100)
                .addNodeAddress("redis://" + cluster.node(1).host() + ":"
                        + cluster.node(1).port());
        RedissonClient redisson = Redisson.create(config);
        try {
            redisson.getBucket("app:k", StringCodec.INSTANCE).set("before");
            failOver(cluster);
            cluster.await()
                    .untilAsserted(() -> assertThat(redisson.getBucket("app:k", StringCodec.INSTANCE)
                                    .get())
                            .isEqualTo("before"));
            assertThatThrownBy(
                            () -> redisson.getBucket("k", StringCodec.INSTANCE).get())
                    .hasMessageContaining("NOPERM No permissions to access a key");
        } finally {
            redisson.shutdown();
        }
    }
}
