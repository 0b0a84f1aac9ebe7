package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.SentinelNode;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** {@link BetweenTests#EMPTY} restores the clocks, although it does not reset the deployment. */
@DirtiesContext
@SpringJUnitConfig(ClockBetweenTestsTest.NoBeans.class)
@EmbeddedRedisSentinel(betweenTests = BetweenTests.EMPTY)
class ClockBetweenTestsTest {
    @TestConfiguration(proxyBeanMethods = false)
    static class NoBeans {}

    @Tag("slow")
    @RepeatedTest(2)
    void shouldShowTheJvmTimeWhenAnEarlierTestHasChangedTheClocks(@Autowired EmbeddedSentinel redis) {
        long expiry = Instant.now().plus(Duration.ofMinutes(30)).getEpochSecond();
        redis.node(0).execute("SET", "session", "new", "EXAT", Long.toString(expiry));
        assertThat(redis.node(0).execute("GET", "session")).isEqualTo("new");
        assertThat(redis.sentinels()).noneMatch(SentinelNode::isTilted);

        redis.clock().advance(Duration.ofHours(1));
        redis.masters().getFirst().clock().skew(Duration.ofHours(1));
        redis.sentinel(0).clock().skew(Duration.ofHours(-1));
        redis.await().fastForward().until("TILT mode", redis.sentinel(0)::isTilted);
    }
}
