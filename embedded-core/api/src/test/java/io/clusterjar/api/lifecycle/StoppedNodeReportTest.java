package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import org.junit.jupiter.api.Test;

class StoppedNodeReportTest {
    @Test
    void shouldNameTheCauseWhenANodeHasStoppedItself() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).startStepped(1)) {
            ClusterNode master = cluster.masterOf("cart");
            ClusterNode replica = cluster.replicaOf("cart");
            replica.disk().full();
            master.crash();

            assertThatThrownBy(() -> cluster.await().masterOf("cart").is(replica))
                    .hasMessageFindingMatch(replica.name() + " .* down .*nodes.conf: No space left on device");
        }
    }
}
