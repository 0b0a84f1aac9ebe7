package com.example.cart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.junit5.RedisCluster;
import io.clusterjar.junit5.View;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.RedisClusterClient;

/**
 * A master and one client are cut off from the rest of the cluster. The master accepts writes until the node timeout,
 * and discards them when it rejoins as a replica. {@code min-replicas-to-write} shortens that window, but does not
 * close it.
 *
 * <p>The clock also runs in real time. The long timeouts keep a pause of a busy build machine from ending a window.
 */
@RedisCluster(
        masters = 3,
        replicas = 1,
        config = {"cluster-node-timeout=120000", "min-replicas-max-lag=60"})
class SplitBrainTest {
    private static final String CART = "cart:42";
    private static final Duration PAST_MAX_LAG = Duration.ofSeconds(65);

    private EmbeddedCluster cluster;
    private ClusterNode oldMaster;

    @BeforeEach
    void fillTheCart(EmbeddedCluster cluster, RedisClusterClient jedis, @View("minority") ClientView minority) {
        this.cluster = cluster;
        oldMaster = cluster.masterOf(CART);
        jedis.rpush(CART, "book");
        cluster.await().replicated();
        minority.placeWith(oldMaster); // the clients of this view stay on the master's side of a partition
    }

    @Test
    void shouldLoseBothWritesWhenTheMasterMayWriteAlone(
            RedisClusterClient jedis, @View("minority") RedisClusterClient minority) {
        Fault partition = cluster.network().isolate(oldMaster);

        minority.rpush(CART, "pen");
        cluster.clock().advance(PAST_MAX_LAG);
        minority.rpush(CART, "ink");

        failOverAndHeal(partition);
        assertThat(jedis.lrange(CART, 0, -1)).containsExactly("book");
        assertThat(cluster.lostWrites()).hasSize(2);
    }

    @Test
    void shouldLoseOnlyTheFirstWriteWhenTheMasterNeedsAReplica(
            RedisClusterClient jedis, @View("minority") RedisClusterClient minority) {
        cluster.nodes().forEach(node -> node.execute("CONFIG", "SET", "min-replicas-to-write", "1"));
        Fault partition = cluster.network().isolate(oldMaster);

        minority.rpush(CART, "pen"); // the master has not noticed the partition yet
        cluster.clock().advance(PAST_MAX_LAG);
        assertThatThrownBy(() -> minority.rpush(CART, "ink")).hasMessageStartingWith("NOREPLICAS");

        failOverAndHeal(partition);
        assertThat(jedis.lrange(CART, 0, -1)).containsExactly("book");
        assertThat(cluster.lostWrites()).hasSize(1);
    }

    private void failOverAndHeal(Fault partition) {
        cluster.await().fastForward().masterOf(CART).isNot(oldMaster);
        assertThat(oldMaster.isMaster()).as("the slot has two masters").isTrue();
        partition.close();
        cluster.await().fastForward().converged();
    }
}
