package io.clusterjar.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.LoadCause;
import io.clusterjar.OldAddress;
import io.clusterjar.junit5.Master;
import io.clusterjar.junit5.RedisCluster;
import io.clusterjar.junit5.Replica;
import io.lettuce.core.ReadFrom;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.RedisLoadingException;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import java.time.Duration;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shows how Lettuce handles a node at a new address and a loading replica; see guides/tests/topologies.md. */
@RedisCluster(replicas = 1)
@SuppressWarnings("try") // the faults are only closed
class PodRecipesTest {
    private static RedisClusterClient lettuce(EmbeddedCluster cluster, ClusterTopologyRefreshOptions.Builder refresh) {
        RedisClusterClient client =
                RedisClusterClient.create("redis://" + cluster.node(0).address());
        client.setOptions(ClusterClientOptions.builder()
                .topologyRefreshOptions(refresh.build())
                .build());
        return client;
    }

    @Tag("slow")
    @Test
    void shouldRecoverOnlyWithTopologyRefreshWhenTheMasterGetsANewAddress(
            EmbeddedCluster cluster, @Master("cart:42") ClusterNode master) {
        var never = ClusterTopologyRefreshOptions.builder().disableAllAdaptiveRefreshTriggers();
        var periodic = ClusterTopologyRefreshOptions.builder().enablePeriodicRefresh(Duration.ofMillis(200));
        try (RedisClusterClient stale = lettuce(cluster, never);
                RedisClusterClient refreshing = lettuce(cluster, periodic)) {
            var failing = stale.connect();
            var recovering = refreshing.connect();
            failing.sync().set("cart:42", "book");
            recovering.sync().get("cart:42");

            master.restartAtNewAddress(OldAddress.REFUSED);
            cluster.await().fastForward().converged();

            failing.setTimeout(Duration.ofMillis(300));
            assertThrows(
                    RedisCommandTimeoutException.class, () -> failing.sync().get("cart:42"));
            cluster.await()
                    .untilAsserted(() -> assertEquals("book", recovering.sync().get("cart:42")));
        }
    }

    @Test
    void shouldFailReadsWhenThePreferredReplicaIsLoading(
            EmbeddedCluster cluster, @Replica("cart:42") ClusterNode replica) {
        try (RedisClusterClient client = lettuce(cluster, ClusterTopologyRefreshOptions.builder())) {
            StatefulRedisClusterConnection<String, String> connection = client.connect();
            connection.setReadFrom(ReadFrom.REPLICA_PREFERRED);
            connection.sync().set("cart:42", "book");

            try (Fault loading = replica.holdLoading(LoadCause.FULL_SYNC)) {
                assertThrows(
                        RedisLoadingException.class, () -> connection.sync().get("cart:42")); // no fallback
            }
            assertEquals("book", connection.sync().get("cart:42"));
        }
    }

    @Nested
    @RedisCluster(tls = true)
    class OverTls {
        @Tag("slow")
        @Test
        void shouldKeepAnInjectedClientWorkingWhenAMoveIsReset(
                EmbeddedCluster cluster,
                @Master("cart:42") ClusterNode master,
                redis.clients.jedis.RedisClusterClient jedis) {
            jedis.set("cart:42", "book");

            master.restartAtNewAddress(OldAddress.REFUSED);
            cluster.await().fastForward().converged();

            assertEquals("book", jedis.get("cart:42"));
            cluster.reset();
            assertEquals("OK", jedis.set("cart:42", "pen"));
        }
    }
}
