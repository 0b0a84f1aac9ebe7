package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterjar.EmbeddedCluster;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import io.micronaut.test.support.TestPropertyProvider;
import jakarta.inject.Inject;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@MicronautTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS) // required by TestPropertyProvider
class MicronautCartTest implements TestPropertyProvider {
    @AutoClose
    static EmbeddedCluster cluster;

    @Inject
    StatefulRedisClusterConnection<String, String> redis;

    @Override
    public Map<String, String> getProperties() {
        cluster = EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .recordRequests(true)
                .start();
        return Map.of("redis.uris", "redis://" + String.join(",redis://", cluster.addresses()));
    }

    @Test
    void shouldStoreTheCart() {
        redis.sync().set("cart:42", "book");

        assertEquals("book", cluster.masterOf("cart:42").execute("GET", "cart:42"));
    }
}
