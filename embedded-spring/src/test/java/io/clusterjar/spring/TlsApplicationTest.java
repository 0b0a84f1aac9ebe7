package io.clusterjar.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Checks that {@code tls = true} is all that an application needs. */
@SpringBootTest
@EmbeddedRedisCluster(tls = true)
class TlsApplicationTest {
    @Test
    void shouldConnectOverTls(@Autowired StringRedisTemplate redis) {
        redis.opsForValue().set("cart:42", "book");
        assertEquals("book", redis.opsForValue().get("cart:42"));
    }
}
