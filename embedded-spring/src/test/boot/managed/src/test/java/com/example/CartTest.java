package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.spring.EmbeddedRedisStandalone;
import org.junit.jupiter.api.Test;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;

/** Also compiles with versions that are too old. */
@SpringBootTest(classes = CartTest.Shop.class)
@EmbeddedRedisStandalone
class CartTest {
    static class Shop {
        @Bean(destroyMethod = "shutdown")
        RedissonClient redisson(EmbeddedRedis server) {
            Config config = new Config();
            config.useSingleServer().setAddress("redis://" + server.node(0).address());
            return Redisson.create(config);
        }
    }

    @Test
    void shouldReachTheDeployment(@Autowired RedissonClient redisson, @Autowired EmbeddedRedis server) {
        redisson.getAtomicLong("visits").incrementAndGet();

        assertThat(server.node(0).execute("GET", "visits")).isEqualTo("1");
    }
}
