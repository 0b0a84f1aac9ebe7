package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.quarkus.redis.datasource.RedisDataSource;
import io.quarkus.redis.datasource.value.ValueCommands;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(RedisResource.class)
class QuarkusCartTest {
    static EmbeddedCluster cluster; // set by RedisResource

    @Inject
    RedisDataSource redis;

    @Test
    void shouldKeepTheCartWhenItsMasterDies() {
        ValueCommands<String, String> values = redis.value(String.class);
        values.set("cart:42", "book");
        cluster.await().replicated();

        ClusterNode master = cluster.masterOf("cart:42");
        master.crash();
        cluster.await().fastForward().masterOf("cart:42").isNot(master);

        cluster.await().untilAsserted(() -> assertEquals("book", values.get("cart:42")));
    }
}
