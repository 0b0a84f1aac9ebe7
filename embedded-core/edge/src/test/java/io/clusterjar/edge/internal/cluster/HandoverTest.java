package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.simulation.plan.FaultSpec;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HandoverTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 2_000, 6_000, 25_000})
    void shouldKeepPlainWritesWhenTheReplicationLinkDiedSilentlyBeforeTheClose(int silentMs) throws Exception {
        try (SimulatedSite site = SimulatedSite.formed(3, 1)) {
            site.run(10_000);
            ClusterNode master = site.cluster.masterOf("cart");
            ClusterNode replica = site.cluster.replicasOf(master).get(0);
            site.cluster.inject(
                    FaultSpec.parse("drop-open " + master.name() + " " + replica.name() + " planes=replication"));
            master.execute("RPUSH", "cart", "first");
            site.run(silentMs);
            master.execute("RPUSH", "cart", "last");

            assertThat(site.close(site.machineOf(master))).as(site::describe).isEmpty();

            assertThat(replica.isMaster()).isTrue();
            assertThat(replica.execute("LLEN", "cart")).isEqualTo(2L);
        }
    }
}
