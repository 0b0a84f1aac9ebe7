package com.example.cart;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.junit5.Master;
import io.clusterjar.junit5.RedisCluster;
import io.clusterjar.junit5.Replica;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.RedisClusterClient;

/** A master crashes, and its replica takes over. */
@RedisCluster(masters = 3, replicas = 1)
class FailoverTest {
    private static final String CART = "cart:42";

    @Test
    void shouldKeepTheCartWhenItsMasterCrashes(
            EmbeddedCluster cluster,
            RedisClusterClient jedis,
            @Master(CART) ClusterNode master,
            @Replica(CART) ClusterNode replica) {
        jedis.set(CART, "book");
        cluster.await().replicated();

        master.crash();
        cluster.await().fastForward().masterOf(CART).is(replica); // skips the node timeout of 15s
        assertThat(jedis.get(CART)).isEqualTo("book");

        master.restart();
        cluster.await().fastForward().node(master).isReplicaOf(replica);
    }
}
