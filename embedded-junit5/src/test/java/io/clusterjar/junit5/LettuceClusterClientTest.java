package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.resource.ClientResources;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LettuceClusterClientTest {
    @Test
    @RedisCluster(replicas = 1)
    void shouldDropAReplacedMasterWhenTheTestSetsItsOwnOptions(EmbeddedCluster cluster, RedisClusterClient client) {
        client.setOptions(ClusterClientOptions.create());
        ClusterNode master = cluster.masterOf("key");
        master.crash();
        cluster.await().fastForward().masterOf("key").isNot(master);

        cluster.await().untilAsserted(() -> {
            client.refreshPartitions();
            assertThat(client.getPartitions())
                    .extracting(node -> node.getUri().getPort())
                    .hasSize(5)
                    .doesNotContain(master.port());
        });
    }

    @Test
    @RedisCluster(replicas = 1)
    void shouldResendACommandInFlightWhenItsNodeLeavesTheTopology(EmbeddedCluster cluster, RedisClusterClient client) {
        client.setOptions(ClusterClientOptions.create());
        var connection = client.connect();
        connection.sync().set("key", "old");
        cluster.await().replicated();
        ClusterNode master = cluster.masterOf("key");
        master.execute("CLIENT", "PAUSE", "600000", "WRITE");
        RedisFuture<String> write = connection.async().set("key", "new");
        cluster.await()
                .until(
                        "the write waits",
                        () -> master.execute("INFO", "clients").toString().contains("blocked_clients:1"));

        cluster.network()
                .partition(
                        List.of(master),
                        cluster.nodes().stream()
                                .filter(node -> !node.equals(master))
                                .toList());
        cluster.await().fastForward().masterOf("key").isNot(master);
        cluster.await().untilAsserted(() -> {
            client.refreshPartitions();
            assertThat(client.getPartitions()).hasSize(5);
        });

        assertThat(cluster.await().resultOf(write)).isEqualTo("OK");
        assertThat(connection.sync().get("key")).isEqualTo("new");
    }

    @Test
    void shouldWaitForARefreshThatTheTestStartedBeforeItShutsDown() throws IOException {
        ClientResources resources = ClientResources.create();
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            RedisURI uri = RedisURI.Builder.redis("127.0.0.1", silent.getLocalPort())
                    .withTimeout(Duration.ofMillis(500))
                    .build();
            var loader =
                    new LettuceTopologyLoader(Set::of, new LettuceChannels(), resources.eventExecutorGroup(), false);
            try (var client = new LettuceClusterClient(resources, List.of(uri), loader)) {
                client.setOptions(ClusterClientOptions.create());
                CompletionStage<Void> refresh = client.refreshPartitionsAsync();

                client.prepareShutdown();

                assertThat(refresh).isDone();
            }
        } finally {
            resources.shutdown(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        }
    }
}
