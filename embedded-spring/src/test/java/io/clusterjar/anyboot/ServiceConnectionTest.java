package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.anyboot.Application.Client;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.core.StringRedisTemplate;

@Tag("slow")
class ServiceConnectionTest {
    static class RedisBean {
        @Bean
        @ServiceConnection
        EmbeddedRedis redis() {
            return EmbeddedRedis.builder().password("secret").start();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"LETTUCE", "REDISSON"})
    void shouldOverrideTheApplicationsServer(Client client) {
        try (EmbeddedRedis own = EmbeddedRedis.builder().start();
                ConfigurableApplicationContext context = new Application(client, RedisBean.class)
                        .redis("cluster.nodes", own.node(0).address())
                        .run()) {
            context.getBean(StringRedisTemplate.class).opsForValue().set("cart:42", "book");

            assertThat(context.getBean(EmbeddedRedis.class).node(0).keyCount()).isEqualTo(1);
        }
    }
}
