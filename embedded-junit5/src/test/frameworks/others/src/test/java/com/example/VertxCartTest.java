package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.junit5.RedisCluster;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisAPI;
import io.vertx.redis.client.RedisClientType;
import io.vertx.redis.client.RedisOptions;
import java.util.List;
import org.junit.jupiter.api.Test;

@RedisCluster(masters = 3, replicas = 1)
class VertxCartTest {
    @Test
    void shouldStoreTheCart(EmbeddedCluster cluster) {
        RedisOptions options = new RedisOptions().setType(RedisClientType.CLUSTER);
        cluster.addresses().forEach(address -> options.addConnectionString("redis://" + address));
        Vertx vertx = Vertx.vertx();
        try {
            RedisAPI redis = RedisAPI.api(Redis.createClient(vertx, options));
            redis.set(List.of("cart:42", "book")).await();

            assertEquals("book", redis.get("cart:42").await().toString());
        } finally {
            vertx.close().await();
        }
    }
}
