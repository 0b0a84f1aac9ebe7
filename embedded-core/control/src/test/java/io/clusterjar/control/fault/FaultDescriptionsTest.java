package io.clusterjar.control.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Network;
import io.clusterjar.Plane;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class FaultDescriptionsTest {
    @Test
    void shouldOmitListSyntaxAndDefaultsWhenAFaultAffectsLinks() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(3).start()) {
            ClusterNode a = cluster.node("node-1");
            ClusterNode b = cluster.node("node-2");
            Network network = cluster.network();

            network.isolate(a);
            network.partition(cluster.clientView("shop"), b, Cut.RESET.oneWay());
            network.link(a, b).on(Plane.BUS).latency(Duration.ofMillis(200));
            network.linksOf(b).loss(0.5);
            network.allLinks().bandwidth(1000);
            b.crash();

            assertThat(FaultView.of(cluster))
                    .extracting(FaultView::description)
                    .containsExactly(
                            "isolate node-1",
                            "partition from shop to node-2 (reset)",
                            "latency 200ms between node-1 and node-2 (bus only)",
                            "loss 0.5 on node-2",
                            "bandwidth 1000 B/s on all links",
                            "crash node-2");
        }
    }
}
