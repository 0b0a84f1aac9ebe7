package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.redis.core.StringRedisTemplate;

/** An application authenticates as the ACL user from its own properties. */
@SpringBootTest(
        classes = SampleApplication.class,
        properties = {"spring.data.redis.username=app", "spring.data.redis.password=secret"})
@EmbeddedRedisCluster(config = "user = app on >secret ~app:* +@read +@write +@connection +cluster")
class ApplicationAclUserTest {
    @Autowired
    private StringRedisTemplate redis;

    @Test
    void shouldHaveThePermissionsOfItsUser() {
        redis.opsForValue().set("app:greeting", "hello");

        assertThat(redis.opsForValue().get("app:greeting")).isEqualTo("hello");
        assertThatThrownBy(() -> redis.opsForValue().get("greeting"))
                .hasRootCauseMessage("NOPERM No permissions to access a key");
    }
}
