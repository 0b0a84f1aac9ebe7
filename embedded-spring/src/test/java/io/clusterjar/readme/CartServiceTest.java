package io.clusterjar.readme;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.spring.BetweenTests;
import io.clusterjar.spring.ClientDefaults;
import io.clusterjar.spring.EmbeddedRedisCluster;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.redis.core.StringRedisTemplate;

@SpringBootTest
@EmbeddedRedisCluster(
        masters = 3,
        replicas = 1,
        betweenTests = BetweenTests.RESET,
        clientDefaults = ClientDefaults.FAST_FAILOVER)
class CartServiceTest {
    @Autowired
    StringRedisTemplate redis; // or your own service

    @Autowired
    EmbeddedCluster cluster;

    @Test
    void shouldKeepTheCartWhenItsMasterDies() {
        redis.opsForValue().set("cart:42", "book");
        cluster.await().replicated();

        ClusterNode master = cluster.masterOf("cart:42");
        master.crash();
        cluster.await().fastForward().masterOf("cart:42").isNot(master);

        cluster.await()
                .untilAsserted(() -> assertEquals("book", redis.opsForValue().get("cart:42")));
    }
}
