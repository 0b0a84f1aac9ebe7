package io.clusterjar.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.junit5.Master;
import io.clusterjar.junit5.RedisCluster;
import io.clusterjar.junit5.View;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.RedisClusterClient;

@RedisCluster(masters = 3, replicas = 1)
class LostWriteTest {
    @Test
    void shouldLoseWritesToAnIsolatedMaster(
            EmbeddedCluster cluster,
            @Master("cart:42") ClusterNode oldMaster,
            RedisClusterClient jedis,
            @View("z1") ClientView z1,
            @View("z1") RedisClusterClient minorityClient) {
        jedis.set("cart:42", "book");
        cluster.await().replicated();

        z1.placeWith(oldMaster); // This client stays on the master's side of a partition.
        Fault partition = cluster.network().isolate(oldMaster);
        minorityClient.set("{cart:42}:gift", "lost"); // Acknowledged, but never replicated.

        cluster.clock().advance(Duration.ofSeconds(20)); // Exceeds the node timeout of 15s.
        cluster.await().masterOf("cart:42").isNot(oldMaster);
        partition.close();
        cluster.await().fastForward().converged();

        assertEquals("book", jedis.get("cart:42"));
        assertNull(jedis.get("{cart:42}:gift"));
    }
}
