package io.clusterjar.readme;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.junit5.RedisCluster;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.RedisClusterClient;

@RedisCluster(masters = 3, replicas = 1)
class CartTest {
    @Test
    void shouldKeepTheCartWhenItsMasterCrashes(EmbeddedCluster cluster, RedisClusterClient jedis) {
        jedis.set("cart:42", "book");
        cluster.await().replicated();
        ClusterNode master = cluster.masterOf("cart:42");
        master.crash();
        cluster.await().fastForward().masterOf("cart:42").isNot(master); // skips the 15s node timeout
        assertEquals("book", jedis.get("cart:42"));
    }
}
