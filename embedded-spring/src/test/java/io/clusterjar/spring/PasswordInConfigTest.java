package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.redis.core.StringRedisTemplate;

/** A password that is set as {@code requirepass}, in any letter case, is published to the application. */
@SpringBootTest(classes = SampleApplication.class)
@EmbeddedRedisCluster(replicas = 1, config = "RequirePass = secret")
class PasswordInConfigTest {
    @Autowired
    private StringRedisTemplate redis;

    @Autowired
    private EmbeddedCluster cluster;

    @Test
    void shouldPublishThePassword(@Value("${spring.data.redis.password}") String password) {
        assertThat(password).isEqualTo("secret");
        assertThat(cluster.password()).isEqualTo("secret");

        redis.opsForValue().set("greeting", "hello");

        assertThat(redis.opsForValue().get("greeting")).isEqualTo("hello");
        cluster.await().replicated();
    }
}
