package io.clusterjar.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.junit5.Node;
import io.clusterjar.junit5.RedisCluster;
import io.clusterjar.junit5.RedisStandalone;
import io.clusterjar.junit5.View;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisReadOnlyException;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import io.lettuce.core.event.command.CommandFailedEvent;
import io.lettuce.core.event.command.CommandListener;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.UnifiedJedis;

/** The snippets about endpoints in docs/guides/tests/topologies.md, and the injected clients that it describes. */
@RedisStandalone(replicas = 1, customizer = ManagedServicesGuideTest.Managed.class)
class ManagedServicesGuideTest {
    static class Managed implements DeploymentCustomizer<EmbeddedRedisBuilder> {
        @Override
        public void customize(EmbeddedRedisBuilder builder) {
            builder.stableEndpoints(Duration.ofSeconds(5)).managedFailover(Duration.ofSeconds(10));
        }
    }

    static class WithEndpoint implements DeploymentCustomizer<EmbeddedClusterBuilder> {
        @Override
        public void customize(EmbeddedClusterBuilder builder) {
            builder.stableEndpoints(Duration.ofSeconds(5));
        }
    }

    @Test
    void shouldStayOnTheDemotedNodeWhenLettuceHasItsDefaults(EmbeddedRedis redis, RedisClient client) {
        RedisCommands<String, String> lettuce = client.connect().sync();

        redis.failover();
        redis.clock().advance(Duration.ofMinutes(1));

        assertThrows(RedisReadOnlyException.class, () -> lettuce.set("cart:42", "book"));
        assertThrows(RedisReadOnlyException.class, () -> lettuce.set("cart:42", "book"));
    }

    @Test
    @SuppressWarnings("FutureReturnValueIgnored")
    void shouldRecoverWhenLettuceReconnectsAfterReadonly(EmbeddedRedis redis, RedisClient client) {
        var connection = new AtomicReference<StatefulRedisConnection<String, String>>();
        client.addListener(new CommandListener() {
            @Override
            public void commandFailed(CommandFailedEvent event) {
                if (event.getCause() instanceof RedisReadOnlyException) {
                    connection.get().async().quit(); // Lettuce reconnects to the endpoint
                }
            }
        });
        connection.set(client.connect());
        RedisCommands<String, String> lettuce = connection.get().sync();

        ClusterNode promoted = redis.failover();
        redis.clock().advance(Duration.ofSeconds(5));

        assertThrows(RedisReadOnlyException.class, () -> lettuce.set("cart:42", "book"));
        redis.await().untilAsserted(() -> lettuce.set("cart:42", "book"));
        assertEquals("book", promoted.execute("GET", "cart:42"));
    }

    @Test
    @RedisStandalone(replicas = 1, tls = true, password = "secret", customizer = Managed.class)
    void shouldReachTheNewMasterOverTlsWhenTheOldOneCrashes(
            EmbeddedRedis redis, UnifiedJedis jedis, @Node("reader-endpoint") Jedis reader) {
        assertTrue(reader.info("replication").contains("role:slave"));

        redis.initialMaster().crash();
        redis.clock().advance(Duration.ofSeconds(16));

        redis.await().untilAsserted(() -> jedis.set("cart:42", "book"));
        assertEquals("book", reader.get("cart:42"));
    }

    @Test
    void shouldLoseTheWriteWhenTheClientIsOnTheIsolatedMastersSide(
            EmbeddedRedis redis, @View("z1") ClientView z1, @View("z1") Jedis jedis) {
        z1.placeWith(redis.initialMaster());
        redis.network().isolate(redis.initialMaster());
        redis.await().fastForward().masterOf("cart:42").isNot(redis.initialMaster());

        assertEquals("OK", jedis.set("cart:42", "book"));
        redis.healAll();
        redis.await().fastForward().converged();

        assertEquals(0, jedis.dbSize());
    }

    @Tag("slow")
    @Test
    @RedisCluster(replicas = 1, customizer = WithEndpoint.class)
    void shouldFollowAClusterFailoverWhenTheEndpointIsTheOnlySeed(
            EmbeddedCluster cluster, UnifiedJedis jedis, RedisAdvancedClusterCommands<String, String> lettuce) {
        for (String key : new String[] {"a", "b", "c"}) {
            lettuce.set(key, key);
            assertEquals(key, jedis.get(key));
        }
        cluster.await().replicated();

        cluster.masterOf("b").crash();
        cluster.await().fastForward().converged();

        cluster.await().untilAsserted(() -> assertEquals("b", jedis.get("b")));
        cluster.await().untilAsserted(() -> assertEquals("b", lettuce.get("b")));
    }
}
