package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import java.time.Duration;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.redis.core.StringRedisTemplate;

/** {@link BetweenTests#EMPTY} moves pooled connections to the new master, even while the endpoint lags. */
@SpringBootTest(
        classes = SampleApplication.class,
        properties = {"clusterjar.record-requests=false", "spring.data.redis.lettuce.pool.enabled=true"})
@EmbeddedRedisStandalone(
        replicas = 1,
        customizer = EmptyAfterFailoverTest.Managed.class,
        betweenTests = BetweenTests.EMPTY)
@Tag("slow")
class EmptyAfterFailoverTest {
    static class Managed implements DeploymentCustomizer<EmbeddedRedisBuilder> {
        @Override
        public void customize(EmbeddedRedisBuilder builder) {
            builder.stableEndpoints(Duration.ofMinutes(5)).managedFailover(Duration.ofSeconds(10));
        }
    }

    @RepeatedTest(4)
    void shouldWriteToTheMasterWhenThePreviousTestFailedOver(
            @Autowired EmbeddedRedis redis, @Autowired StringRedisTemplate template) {
        template.opsForValue().set("k", "v");

        assertThat(redis.failover().execute("GET", "k")).isEqualTo("v");
    }

    @Test
    void shouldNotRecordWhenASpringPropertyTurnsItOff(@Autowired EmbeddedRedis redis) {
        assertThatThrownBy(redis::lostWrites).hasMessageContaining("clusterjar.record-requests");
    }
}
