package io.clusterjar.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.clusterjar.spring.EmbeddedRedisCluster;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

@SpringBootTest
@EmbeddedRedisCluster(tls = true, password = "secret", config = "tls-auth-clients=yes")
class TlsTest {
    @Test
    void shouldConnectWithTls(@Autowired StringRedisTemplate redis, @Autowired LettuceConnectionFactory factory) {
        redis.opsForValue().set("cart:42", "book");

        assertEquals("book", redis.opsForValue().get("cart:42"));
        assertTrue(factory.isUseSsl());
    }
}
