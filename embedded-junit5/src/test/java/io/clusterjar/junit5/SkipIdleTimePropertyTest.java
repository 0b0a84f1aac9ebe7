package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.clusterjar.EmbeddedRedis;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

/** The configuration parameter {@code clusterjar.skip-idle-time}. */
class SkipIdleTimePropertyTest {
    private static final String PROPERTY = "clusterjar.skip-idle-time";
    /** A master sends its replica 14 bytes every 10 seconds. */
    private static final long PING_BYTES_IN_TEN_MINUTES = 60 * 14;

    private static Events run(Class<?> type, String value) {
        return EngineTestKit.engine("junit-jupiter")
                .configurationParameter(PROPERTY, value)
                .selectors(selectClass(type))
                .execute()
                .testEvents();
    }

    private static long pingBytesInTenMinutes(EmbeddedRedis redis) {
        long before = redis.initialMaster().replicationOffset();
        redis.clock().advance(Duration.ofMinutes(10));
        return redis.initialMaster().replicationOffset() - before;
    }

    static class PlayingCase {
        @Test
        @RedisStandalone(replicas = 1)
        void annotated(EmbeddedRedis redis) {
            assertThat(pingBytesInTenMinutes(redis)).isGreaterThanOrEqualTo(PING_BYTES_IN_TEN_MINUTES - 14);
        }
    }

    static class BuilderCase {
        @RegisterExtension
        static final RedisStandaloneExtension REDIS = RedisStandaloneExtension.builder()
                .replicas(1)
                .customize(builder -> builder.skipIdleTime(true))
                .build();

        @Test
        void registered(EmbeddedRedis redis) {
            assertThat(pingBytesInTenMinutes(redis)).isLessThan(PING_BYTES_IN_TEN_MINUTES / 2);
        }
    }

    @Test
    void shouldRunEveryHeartbeatWhenTheParameterIsFalse() {
        run(PlayingCase.class, "false").assertStatistics(tests -> tests.succeeded(1));
    }

    @Test
    void shouldSkipWhenTheBuilderOverridesTheParameter() {
        run(BuilderCase.class, "false").assertStatistics(tests -> tests.succeeded(1));
    }

    @Test
    void shouldNameTheValueWhenTheParameterIsInvalid() {
        assertThat(run(PlayingCase.class, "never").failed().list().toString())
                .contains(PROPERTY + "=never is not one of [true, false]");
    }
}
