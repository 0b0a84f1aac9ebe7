package io.clusterjar.readme;

import static io.clusterjar.Moment.BEFORE_REPLY;
import static io.clusterjar.RequestPattern.command;
import static io.clusterjar.assertj.ClusterAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Journal;
import io.clusterjar.junit5.RedisCluster;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.RedisClusterClient;

@RedisCluster
class StockTest {
    @Test
    void shouldSellTwiceWhenTheReplyIsLost(EmbeddedCluster cluster, RedisClusterClient jedis, Journal journal) {
        jedis.set("stock", "5");
        cluster.when(command("DECR").key("stock").nth(1)).dropConnection(BEFORE_REPLY); // executed, reply lost

        jedis.decr("stock");

        assertThat(journal).received("DECR").onKey("stock").times(2); // Jedis retried
        assertEquals("3", jedis.get("stock"));
    }
}
