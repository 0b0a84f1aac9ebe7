package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.redis.core.StringRedisTemplate;

/** The application connects through the primary endpoint. */
@SpringBootTest(classes = SampleApplication.class)
@EmbeddedRedisStandalone(replicas = 1, customizer = StableEndpointsApplicationTest.Managed.class)
class StableEndpointsApplicationTest {
    static class Managed implements DeploymentCustomizer<EmbeddedRedisBuilder> {
        @Override
        public void customize(EmbeddedRedisBuilder builder) {
            builder.managedFailover(Duration.ofSeconds(10));
        }
    }

    @Test
    void shouldWriteToTheNewMasterWhenTheOldOneCrashes(
            @Autowired EmbeddedRedis redis,
            @Autowired StringRedisTemplate template,
            @Value("${spring.data.redis.host}:${spring.data.redis.port}") String address,
            @Value("${clusterjar.primary-endpoint}") String primary,
            @Value("${clusterjar.reader-endpoint}") String reader) {
        assertThat(address).isEqualTo(primary).isEqualTo(redis.primaryEndpoint().address());
        assertThat(reader).isEqualTo(redis.readerEndpoint().address());
        template.opsForValue().set("k", "before");

        redis.initialMaster().crash();
        redis.await().fastForward().converged();

        redis.await().untilAsserted(() -> template.opsForValue().set("k", "after"));
        assertThat(redis.node(1).execute("GET", "k")).isEqualTo("after");
    }
}
