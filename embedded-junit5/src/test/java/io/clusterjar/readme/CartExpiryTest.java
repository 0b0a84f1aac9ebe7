package io.clusterjar.readme;

import static org.junit.jupiter.api.Assertions.assertNull;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.junit5.RedisCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.RedisClusterClient;

/** Runs README's example of the clock. */
@RedisCluster(masters = 3, replicas = 1)
class CartExpiryTest {
    @Test
    void shouldExpireTheCartWhenTheClockPassesItsTtl(EmbeddedCluster cluster, RedisClusterClient jedis) {
        jedis.set("cart:42", "book");
        jedis.expire("cart:42", 60);
        cluster.clock().advance(Duration.ofSeconds(61));
        assertNull(jedis.get("cart:42"));
    }
}
