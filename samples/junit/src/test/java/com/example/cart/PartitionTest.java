package com.example.cart;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.junit5.Master;
import io.clusterjar.junit5.RedisCluster;
import io.clusterjar.junit5.Replica;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.RedisClusterClient;

/** A master cannot reach its replica. All other nodes reach both, so no failover starts. */
@RedisCluster(masters = 3, replicas = 1)
class PartitionTest {
    private static final String CART = "cart:42";

    @Test
    void shouldKeepAStaleCartOnTheReplicaUntilThePartitionHeals(
            EmbeddedCluster cluster,
            RedisClusterClient jedis,
            @Master(CART) ClusterNode master,
            @Replica(CART) ClusterNode replica) {
        jedis.set(CART, "book");
        cluster.await().replicated();

        Fault partition = cluster.network().partition(master, replica);
        jedis.set(CART, "pen");
        cluster.clock().advance(Duration.ofSeconds(30)); // twice the node timeout

        assertThat(cluster.masterOf(CART)).isEqualTo(master);
        assertThat(replica.execute("GET", CART)).isEqualTo("book");

        partition.close();
        cluster.await().fastForward().replicated();
        assertThat(replica.execute("GET", CART)).isEqualTo("pen");
    }
}
