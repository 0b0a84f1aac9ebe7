package io.clusterjar.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.data.domain.Range;
import org.springframework.data.geo.Point;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.stream.Consumer;
import org.springframework.data.redis.connection.stream.MapRecord;
import org.springframework.data.redis.connection.stream.ReadOffset;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.data.redis.listener.Topic;
import org.springframework.data.redis.stream.StreamMessageListenerContainer;

/** Spring Data Redis features that work on both clusters and standalone nodes, with every client. */
abstract class SpringDataCases {
    private static final long TIMEOUT_SECONDS = 60;

    @Autowired
    StringRedisTemplate redis;

    @Autowired
    RedisConnectionFactory connections;

    @Autowired
    ClusterClock clock;

    @Autowired
    CartRepository carts;

    @Autowired
    PriceService prices;

    @Test
    void shouldWorkOnEveryTypeThroughTheTemplate() {
        redis.opsForValue().set("value", "1");
        assertThat(redis.opsForValue().increment("value")).isEqualTo(2);
        redis.opsForHash().putAll("hash", Map.of("a", "1", "b", "2"));
        assertThat(redis.opsForHash().entries("hash")).hasSize(2);
        redis.opsForList().rightPushAll("list", "a", "b", "c");
        assertThat(redis.opsForList().range("list", 0, -1)).containsExactly("a", "b", "c");
        redis.opsForSet().add("set", "a", "b");
        assertThat(redis.opsForSet().members("set")).containsExactlyInAnyOrder("a", "b");
        redis.opsForZSet().add("scores", "alice", 3);
        redis.opsForZSet().add("scores", "bob", 5);
        assertThat(redis.opsForZSet().rangeByScore("scores", 4, 9)).containsExactly("bob");
        redis.opsForGeo().add("places", new Point(13.4, 52.5), "Berlin");
        assertThat(redis.opsForGeo().position("places", "Berlin")).hasSize(1);
        redis.opsForHyperLogLog().add("visitors", "alice", "bob", "alice");
        assertThat(redis.opsForHyperLogLog().size("visitors")).isEqualTo(2);
        redis.opsForStream().add("events", Map.of("kind", "sold"));
        assertThat(redis.opsForStream().range("events", Range.unbounded())).hasSize(1);
    }

    @Test
    void shouldFindCartsByTheirOwnerUntilTheyExpire() {
        carts.save(new Cart("42", "alice", List.of("book", "pen"), 60));
        carts.save(new Cart("43", "bob", List.of(), 600));

        assertThat(carts.findByOwner("alice")).extracting(Cart::goods).containsExactly(List.of("book", "pen"));
        clock.advance(Duration.ofSeconds(61));

        assertThat(carts.findById("42")).isEmpty();
        assertThat(carts.findById("43")).isPresent();
    }

    @Test
    void shouldRecomputeAPriceWhenItsCacheEntryExpires() {
        String first = prices.of("book");
        // Lettuce may write to the cache asynchronously.
        Awaitility.await().atMost(Duration.ofSeconds(TIMEOUT_SECONDS)).until(() -> redis.hasKey("prices::book"));
        assertThat(prices.of("book")).isEqualTo(first);

        clock.advance(ShopApplication.PRICE_TTL.plusSeconds(1));

        assertThat(prices.of("book")).isNotEqualTo(first);
    }

    @Test
    void shouldRunScripts() {
        RedisScript<Long> sum = RedisScript.of("return redis.call('INCRBY', KEYS[1], ARGV[1])", Long.class);

        assertThat(redis.execute(sum, List.of("stock"), "5")).isEqualTo(5);
        assertThat(redis.execute(sum, List.of("stock"), "-2")).isEqualTo(3);
    }

    @Test
    void shouldReceivePublishedMessages() throws Exception {
        BlockingQueue<String> received =
                listen(new ChannelTopic("news"), () -> redis.convertAndSend("news", "sold out"));

        assertThat(received.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isEqualTo("sold out");
    }

    /** Subscribes to the topic, runs {@code event} and returns a queue with the first message. */
    BlockingQueue<String> listen(Topic topic, Runnable event) throws Exception {
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        RedisMessageListenerContainer container = new RedisMessageListenerContainer();
        container.setConnectionFactory(connections);
        container.addMessageListener((message, pattern) -> received.add(new String(message.getBody())), topic);
        container.setMaxSubscriptionRegistrationWaitingTime(TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS));
        container.afterPropertiesSet();
        container.start(); // returns when the subscription is active
        try {
            event.run();
            String first = received.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            return first == null ? received : new LinkedBlockingQueue<>(List.of(first));
        } finally {
            container.stop();
            container.destroy();
        }
    }

    @Test
    void shouldConsumeAStreamInAConsumerGroup() throws Exception {
        redis.opsForStream().createGroup("orders", ReadOffset.from("0"), "packers");
        BlockingQueue<Map<String, String>> packed = new LinkedBlockingQueue<>();
        StreamMessageListenerContainer<String, MapRecord<String, String, String>> container =
                StreamMessageListenerContainer.create(
                        connections,
                        StreamMessageListenerContainer.StreamMessageListenerContainerOptions.builder()
                                .pollTimeout(Duration.ofMillis(100))
                                .build());
        container.receiveAutoAck(
                Consumer.from("packers", "alice"),
                StreamOffset.create("orders", ReadOffset.lastConsumed()),
                entry -> packed.add(entry.getValue()));
        container.start();
        try {
            redis.opsForStream().add("orders", Map.of("good", "book"));
            assertThat(packed.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS)).containsEntry("good", "book");
        } finally {
            container.stop();
        }
    }
}
