package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import glide.api.GlideClusterClient;
import glide.api.models.configuration.GlideClusterClientConfiguration;
import glide.api.models.configuration.NodeAddress;
import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.junit5.RedisCluster;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

@RedisCluster(masters = 3, replicas = 1)
class GlideCartTest {
    @Test
    void shouldKeepTheCartWhenItsMasterDies(EmbeddedCluster cluster) throws Exception {
        keepsTheCart(cluster, ClusterNode::crash);
    }

    /** In production, GLIDE's TCP_USER_TIMEOUT ends the connection. Here, the cut must end it. */
    @Test
    void shouldKeepTheCartWhenItsMasterIsIsolated(EmbeddedCluster cluster) throws Exception {
        keepsTheCart(cluster, master -> cluster.network().isolate(master, Cut.RESET));
    }

    private static void keepsTheCart(EmbeddedCluster cluster, Consumer<ClusterNode> fault) throws Exception {
        var configuration = GlideClusterClientConfiguration.builder().requestTimeout(5_000);
        for (ClusterNode node : cluster.nodes()) {
            configuration.address(
                    NodeAddress.builder().host(node.host()).port(node.port()).build());
        }
        try (GlideClusterClient glide =
                GlideClusterClient.createClient(configuration.build()).get()) {
            glide.set("cart:42", "book").get();
            cluster.await().replicated();

            ClusterNode master = cluster.masterOf("cart:42");
            fault.accept(master);
            cluster.await().fastForward().masterOf("cart:42").isNot(master);

            cluster.await()
                    .untilAsserted(
                            () -> assertEquals("book", glide.get("cart:42").join()));
        }
    }
}
