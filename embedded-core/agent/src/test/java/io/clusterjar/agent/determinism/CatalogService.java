package io.clusterjar.agent.determinism;

import io.clusterjar.simulation.Run;
import java.io.Serializable;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** A Spring Boot service with a template, a cache, scheduled tasks and a listener. It tolerates every fault. */
@SpringBootConfiguration
@EnableAutoConfiguration
@EnableCaching
@EnableScheduling
@Import({CatalogService.Prices.class, CatalogService.Jobs.class})
class CatalogService {

    private static final String CHANGES = "price-changes";
    private static final int PRODUCTS = 5;

    @Bean
    RedisCacheManager cacheManager(RedisConnectionFactory connections) {
        return RedisCacheManager.builder(connections)
                .cacheDefaults(RedisCacheConfiguration.defaultCacheConfig().entryTtl(Duration.ofSeconds(10)))
                .build();
    }

    @Bean
    RedisMessageListenerContainer listeners(RedisConnectionFactory connections, Prices prices, Run run) {
        RedisMessageListenerContainer container = new RedisMessageListenerContainer();
        container.setConnectionFactory(connections);
        container.addMessageListener(
                (message, pattern) -> {
                    prices.evict(message.toString());
                    run.reached("evicted");
                },
                ChannelTopic.of(CHANGES));
        return container;
    }

    record Price(String product, int cents, Instant quotedAt) implements Serializable {}

    static class Prices {
        @Cacheable("prices")
        public Price of(String product) {
            return new Price(product, ThreadLocalRandom.current().nextInt(10_000), Instant.now());
        }

        @CacheEvict("prices")
        public void evict(String product) {}
    }

    static class Jobs {
        private static int orders;

        private final StringRedisTemplate redis;
        private final Prices prices;
        private final Run run;

        Jobs(StringRedisTemplate redis, Prices prices, Run run) {
            this.redis = redis;
            this.prices = prices;
            this.run = run;
        }

        @Scheduled(fixedDelay = 500)
        void order() {
            Price price = prices.of(anyProduct());
            Map<String, String> order =
                    Map.of("product", price.product(), "cents", String.valueOf(price.cents()), "number", "" + ++orders);
            redis.opsForHash().putAll("order:" + UUID.randomUUID(), order);
            run.reached("ordered");
        }

        @Scheduled(fixedDelay = 500)
        void count() {
            redis.opsForValue().increment("visits");
        }

        @Scheduled(cron = "*/3 * * * * *")
        void changePrice() {
            redis.convertAndSend(CHANGES, anyProduct());
        }

        private static String anyProduct() {
            return "product-" + (int) (Math.random() * PRODUCTS);
        }
    }
}
