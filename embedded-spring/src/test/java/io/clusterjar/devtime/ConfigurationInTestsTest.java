package io.clusterjar.devtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisDeployment;
import io.clusterjar.spring.EmbeddedRedisStandalone;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** Tests that share the configuration classes of development time. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConfigurationInTestsTest {
    private LoggedLines log;

    @BeforeAll
    void collectTheLog() {
        log = new LoggedLines();
    }

    @AfterAll
    void requireAnEmptyLog() {
        log.close();
        assertThat(log.lines()).isEmpty();
    }

    @Nested
    @SpringBootTest(properties = "logging.level.io.clusterjar.spring=info")
    @Import(RedisConfiguration.class)
    class WithServiceConnection {
        @Test
        void shouldConnectToTheBean(@Autowired StringRedisTemplate redis, @Autowired EmbeddedCluster cluster) {
            redis.opsForValue().set("cart:42", "book");

            assertThat(cluster.masterOf("cart:42").execute("GET", "cart:42")).isEqualTo("book");
        }
    }

    @Nested
    @SpringBootTest
    @Import(ResettingConfiguration.class)
    class WithAnnotatedConfiguration {
        @RepeatedTest(2)
        void shouldResetBetweenTests(@Autowired StringRedisTemplate redis, @Autowired EmbeddedRedis deployment) {
            assertThat(redis.opsForValue().increment("visits")).isEqualTo(1);
            assertThat(deployment.node(0).execute("GET", "visits")).isEqualTo("1");
        }
    }

    @Nested
    @SpringBootTest
    @Import(AnnotatedRedisConfiguration.class)
    @EmbeddedRedisStandalone
    class WithBothAnnotations {
        @Test
        void shouldPreferTheTestClass(@Autowired RedisDeployment deployment) {
            assertThat(deployment).isInstanceOf(EmbeddedRedis.class);
        }
    }

    @Nested
    @SpringJUnitConfig(ResettingConfiguration.class)
    class WithoutSpringBoot {
        @Test
        void shouldPublishTheAddress(@Value("${spring.data.redis.port}") int port, @Autowired EmbeddedRedis redis) {
            assertThat(port).isEqualTo(redis.port());
        }
    }
}
