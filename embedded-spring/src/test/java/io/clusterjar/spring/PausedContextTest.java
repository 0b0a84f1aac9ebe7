package io.clusterjar.spring;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.stream.StreamMessageListenerContainer;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** Spring pauses a cached context while a test class with another context runs, and that shuts Lettuce down. */
@Tag("slow")
@SpringJUnitConfig
@EmbeddedRedisStandalone(betweenTests = BetweenTests.RESET)
@DirtiesContext
class PausedContextTest {
    /** Can wait as Spring does for a connection that Lettuce was opening at its shutdown: without any interrupt. */
    static class HangingFactory extends LettuceConnectionFactory {
        final AtomicBoolean hangsOnce = new AtomicBoolean();
        final CountDownLatch hanging = new CountDownLatch(1);
        final CompletableFuture<RedisConnection> connection = new CompletableFuture<>();

        HangingFactory(EmbeddedRedis redis) {
            super(redis.node(0).host(), redis.node(0).port());
        }

        @Override
        public RedisConnection getConnection() {
            if (hangsOnce.getAndSet(false)) {
                hanging.countDown();
                return connection.join();
            }
            return super.getConnection();
        }
    }

    @Configuration
    static class Orders {
        final BlockingQueue<String> received = new LinkedBlockingQueue<>();

        @Bean
        HangingFactory factory(EmbeddedRedis redis) {
            return new HangingFactory(redis);
        }

        @Bean
        StreamMessageListenerContainer<?, ?> listener(HangingFactory factory) {
            var container = StreamMessageListenerContainer.create(factory);
            container.receive(
                    StreamOffset.fromStart("orders"),
                    entry -> received.add(entry.getValue().get("item")));
            return container;
        }
    }

    @Test
    void shouldRestartAStreamListenerWhenThePauseHasLeftItWaitingForAConnection(
            @Autowired ConfigurableApplicationContext context,
            @Autowired EmbeddedRedis redis,
            @Autowired HangingFactory factory,
            @Autowired Orders orders)
            throws InterruptedException {
        try {
            factory.hangsOnce.set(true);
            assertThat(factory.hanging.await(30, SECONDS)).isTrue();
            context.pause();
            context.restart();

            context.getBean(ContextCleanup.class).beforeTest(getClass(), BetweenTests.RESET);

            redis.node(0).execute("XADD", "orders", "*", "item", "book");
            assertThat(orders.received.poll(30, SECONDS)).isEqualTo("book");
        } finally {
            factory.connection.cancel(false); // Ends the old thread.
        }
    }
}
