package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** The master that holds a customer's cart crashes. */
@ShopTest
class FailoverTest {
    @Autowired
    Carts carts;

    @Autowired
    EmbeddedCluster cluster;

    @Test
    void shouldKeepTheCartWhenItsMasterDies() {
        carts.put("alice", "book", 1);
        cluster.await().replicated();

        ClusterNode master = cluster.masterOf(Carts.key("alice"));
        master.crash();
        cluster.await().fastForward().masterOf(Carts.key("alice")).isNot(master);

        // Requests fail until Lettuce discovers the new master, so retry.
        cluster.await().untilAsserted(() -> carts.put("alice", "pen", 2));
        assertThat(carts.of("alice")).isEqualTo(Map.of("book", 1, "pen", 2));
    }
}
