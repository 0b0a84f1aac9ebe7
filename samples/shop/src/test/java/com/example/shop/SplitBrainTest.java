package com.example.shop;

import static io.clusterjar.Plane.BUS;
import static io.clusterjar.Plane.REPLICATION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** A master is partitioned from the other nodes, but the shop can still reach it. */
@ShopTest
class SplitBrainTest {
    private static final String KEY = Carts.key("alice");

    @Autowired
    Carts carts;

    @Autowired
    EmbeddedCluster cluster;

    @Test
    void shouldLoseWhatTheOldMasterTookWhenItMayWriteAlone() {
        ClusterNode old = cluster.masterOf(KEY);
        Fault cut = cluster.network().isolate(old, Cut.BLACKHOLE.on(BUS, REPLICATION));
        cluster.clock().advance(Duration.ofSeconds(12));

        carts.put("alice", "book", 1); // no error

        cluster.await().fastForward().masterOf(KEY).isNot(old);
        cut.close();
        cluster.await().fastForward().converged();
        cluster.await().untilAsserted(() -> assertThat(carts.of("alice")).isEmpty());
    }

    @Test
    void shouldRefuseTheWriteWhenAReplicaHasToHearOfIt() {
        cluster.nodes().forEach(node -> node.execute("CONFIG", "SET", "min-replicas-to-write", "1"));
        ClusterNode old = cluster.masterOf(KEY);
        cluster.network().isolate(old, Cut.BLACKHOLE.on(BUS, REPLICATION));
        cluster.clock().advance(Duration.ofSeconds(12)); // min-replicas-max-lag is 10

        assertThatThrownBy(() -> carts.put("alice", "book", 1))
                .rootCause()
                .hasMessageStartingWith("NOREPLICAS Not enough good replicas to write.");
    }
}
