package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.spring.BetweenTests;
import io.clusterjar.spring.EmbeddedRedisStandalone;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.stream.StreamMessageListenerContainer;
import org.springframework.objenesis.ObjenesisStd;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** The containers that {@link StreamListenerPropertyTest} lacks: mocks, and several that read from {@code $}. */
@Tag("slow")
class StreamContainersTest {
    @Import(Application.Redis.class)
    static class Listeners {
        final Semaphore received = new Semaphore(0);

        @Bean
        StreamMessageListenerContainer<?, ?> first(RedisConnectionFactory factory) {
            var container = StreamMessageListenerContainer.create(factory);
            container.receive(StreamOffset.latest("news"), entry -> received.release());
            container.start();
            return container;
        }

        @Bean
        StreamMessageListenerContainer<?, ?> second(RedisConnectionFactory factory) {
            return first(factory);
        }

        void receiveAnEntry(EmbeddedRedis redis) throws InterruptedException {
            redis.node(0).execute("XADD", "news", "*", "text", "hello");
            assertThat(received.tryAcquire(2, 20, TimeUnit.SECONDS)).isTrue();
            awaitPolls(redis, 2);
        }
    }

    private static void awaitPolls(EmbeddedRedis redis, int count) {
        redis.await()
                .untilAsserted(() -> assertThat((String) redis.node(0).execute("INFO", "clients"))
                        .contains("blocked_clients:" + count));
    }

    @SpringJUnitConfig(Listeners.class)
    @EmbeddedRedisStandalone(betweenTests = BetweenTests.RESET)
    @DirtiesContext
    static class ClockJump {
        @RepeatedTest(2)
        void test(@Autowired EmbeddedRedis redis, @Autowired Listeners listeners) throws InterruptedException {
            listeners.receiveAnEntry(redis);
            redis.clock().advance(Duration.ofMinutes(1));
            awaitPolls(redis, 2);
            listeners.receiveAnEntry(redis);
        }
    }

    @Test
    void shouldReceiveTheFirstEntryWhenTheLastTestHasAdvancedTheClock() {
        assertThat(Cases.failures(ClockJump.class)).isEmpty();
    }

    @Import(Application.Redis.class)
    static class Mocked {
        /** Like a mock of the class, it has null in all fields. */
        @Bean
        Holder holder(RedisConnectionFactory factory) {
            return new Holder(new ObjenesisStd()
                    .newInstance(StreamMessageListenerContainer.create(factory).getClass()));
        }
    }

    record Holder(StreamMessageListenerContainer<?, ?> container) {}

    @SpringJUnitConfig(Mocked.class)
    @EmbeddedRedisStandalone
    @DirtiesContext
    static class MockedContainer {
        @Test
        void test(@Autowired Holder holder) {
            assertThat(holder.container()).isNotNull();
        }
    }

    @Test
    void shouldStartTheContextWhenAContainerIsAMock() {
        assertThat(Cases.failures(MockedContainer.class)).isEmpty();
    }
}
