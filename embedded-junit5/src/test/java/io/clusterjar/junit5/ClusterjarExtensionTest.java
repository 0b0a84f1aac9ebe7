package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.UnifiedJedis;

/** The extension, registered by an annotation, by its class and as an instance. */
@RedisStandalone
@ExtendWith(ClusterjarExtension.class)
class ClusterjarExtensionTest {
    @RegisterExtension
    static final ClusterjarExtension INSTANCE = new ClusterjarExtension();

    private final EmbeddedRedis constructed;

    ClusterjarExtensionTest(EmbeddedRedis redis) {
        constructed = redis;
    }

    @RepeatedTest(2)
    void shouldResolveEachParameterOnceWhenItIsRegisteredSeveralTimes(EmbeddedRedis redis, UnifiedJedis jedis) {
        assertThat(redis).isSameAs(constructed);
        assertThat(jedis.incr("visits")).isOne();
    }
}
