package io.clusterjar.readme;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.junit5.RedisCluster;
import io.lettuce.core.cluster.RedisClusterClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@RedisCluster(masters = 3, replicas = 1)
class LettuceFailoverTest {
    @Test
    void shouldKeepTheCartWhenItsMasterCrashes(EmbeddedCluster cluster) {
        try (RedisClusterClient client = OwnClients.lettuce(cluster)) {
            var redis = client.connect().sync();
            redis.set("cart:42", "book");
            cluster.await().replicated(); // replication is asynchronous

            ClusterNode master = cluster.masterOf("cart:42");
            master.crash();
            cluster.await().fastForward().masterOf("cart:42").isNot(master);

            cluster.await().untilAsserted(() -> assertEquals("book", redis.get("cart:42")));
        }
    }
}
