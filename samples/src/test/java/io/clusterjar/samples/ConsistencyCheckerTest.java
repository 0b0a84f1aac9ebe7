package io.clusterjar.samples;

import static io.clusterjar.RequestPattern.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Moment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.RedisClusterClient;

class ConsistencyCheckerTest {
    @Test
    void shouldCountLostAndUnacknowledgedIncrements() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(1).start();
                RedisClusterClient client = ClusterClients.withRetries(cluster.addresses())) {
            ConsistencyChecker checker = new ConsistencyChecker(client, "counter", 1);
            checker.run(5);

            client.set("counter:0", "3");
            assertThat(checker.checkAll()).isEqualTo(new ConsistencyChecker.Totals(5, 0, 2, 0));
            client.set("counter:0", "4");
            assertThat(checker.checkAll()).isEqualTo(new ConsistencyChecker.Totals(5, 0, 2, 1));
        }
    }

    @Test
    @Tag("slow")
    void shouldRetryReadingACounterWhenRepliesAreLost() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(1).start();
                RedisClusterClient client = ClusterClients.withRetries(cluster.addresses())) {
            ConsistencyChecker checker = new ConsistencyChecker(client, "counter", 1);
            checker.run(1);

            // Once for each attempt of the client.
            cluster.when(command("GET").first(5)).dropConnection(Moment.BEFORE_REPLY);

            assertThat(checker.checkAll()).isEqualTo(new ConsistencyChecker.Totals(1, 0, 0, 0));
        }
    }
}
