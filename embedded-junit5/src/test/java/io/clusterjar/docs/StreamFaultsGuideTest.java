package io.clusterjar.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.junit5.Master;
import io.clusterjar.junit5.RedisCluster;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/** Runs the stream fault recipes of the network faults guide. */
@SuppressWarnings("try")
@RedisCluster(replicas = 1)
class StreamFaultsGuideTest {
    @Test
    void shouldParseTheReplyWhenItIsSliced(EmbeddedCluster cluster, RedisClusterClient jedis) {
        jedis.set("cart:42", "book");
        cluster.network().repliesToClients().slice(1, Duration.ofMillis(1));
        assertEquals("book", jedis.get("cart:42")); // ten pieces of one byte
    }

    @Test
    void shouldFailWhenTheReplyExceedsTheLimit(EmbeddedCluster cluster, @Master("cart:42") Jedis jedis) {
        jedis.set("cart:42", "x".repeat(10_000));
        try (Fault limit = cluster.network().repliesToClients().closeAfter(4_096)) {
            assertThrows(JedisException.class, () -> jedis.get("cart:42"));
        }
    }

    @Tag("slow")
    @Test
    void shouldTimeOutWhenTheConnectionWasIdle(EmbeddedCluster cluster, @Master("cart:42") ClusterNode master) {
        try (Jedis pooled = new Jedis(master.host(), master.port(), 60_000)) {
            pooled.ping();
            pooled.getConnection().setSoTimeout(1_000);
            cluster.network().repliesToClients().dropIdle(Duration.ofSeconds(60));
            cluster.clock().advance(Duration.ofSeconds(61));
            assertThrows(JedisConnectionException.class, pooled::ping); // read timed out
        }
    }

    @Test
    void shouldFailAQuarterWhenTheFaultHasAShare(EmbeddedCluster cluster, @Master("cart:42") ClusterNode master) {
        cluster.network().repliesToClients().share(0.25).closeAfter(0);
        int failed = 0;
        for (int i = 0; i < 8; i++) {
            try (Jedis connection = new Jedis(master.host(), master.port())) {
                connection.ping();
            } catch (JedisConnectionException e) {
                failed++;
            }
        }
        assertEquals(2, failed);
    }
}
