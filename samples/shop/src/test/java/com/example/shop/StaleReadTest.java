package com.example.shop;

import static io.clusterjar.Plane.REPLICATION;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.Cut;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.TestPropertySource;

/** Reading from replicas can return stale data. */
@ShopTest
@TestPropertySource(properties = "spring.data.redis.lettuce.read-from=replica")
class StaleReadTest {
    private static final String KEY = Carts.key("alice");

    @Autowired
    Carts carts;

    @Autowired
    EmbeddedCluster cluster;

    @Test
    void shouldNotSeeWhatWasPutIntoTheCartWhileTheReplicaIsBehind() {
        Fault cut = cluster.network()
                .partition(cluster.masterOf(KEY), cluster.replicaOf(KEY), Cut.BLACKHOLE.on(REPLICATION));
        carts.put("alice", "book", 1);
        assertThat(carts.of("alice")).isEmpty();

        cut.close();
        cluster.await().replicated();
        assertThat(carts.of("alice")).isEqualTo(Map.of("book", 1));
    }
}
