package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** The property {@code clusterjar.skip-idle-time}. The context has no auto-configuration, so it starts quickly. */
@DirtiesContext
@SpringJUnitConfig(SkipIdleTimePropertyTest.NoBeans.class)
@TestPropertySource(properties = "clusterjar.skip-idle-time=false")
@EmbeddedRedisStandalone(replicas = 1)
class SkipIdleTimePropertyTest {
    private static final int PING_BYTES = 14;

    @TestConfiguration(proxyBeanMethods = false)
    static class NoBeans {}

    @Test
    void shouldSendEveryReplicationPingWhenThePropertyIsFalse(@Autowired EmbeddedRedis redis) {
        long before = redis.initialMaster().replicationOffset();

        redis.clock().advance(Duration.ofMinutes(10));

        assertThat(redis.initialMaster().replicationOffset() - before).isGreaterThanOrEqualTo(59 * PING_BYTES);
    }
}
