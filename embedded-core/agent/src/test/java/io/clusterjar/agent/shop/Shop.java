package io.clusterjar.agent.shop;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** A Spring Boot application that knows nothing of the simulation. */
@SpringBootApplication
@EnableAsync
@EnableCaching
@EnableScheduling
@EnableResilientMethods
public class Shop {
    @Bean
    RedisCacheManager caches(RedisConnectionFactory factory) {
        return RedisCacheManager.builder(factory)
                .cacheDefaults(RedisCacheConfiguration.defaultCacheConfig().entryTtl(Duration.ofSeconds(30)))
                .build();
    }

    @Bean
    RedisMessageListenerContainer redisMessageListenerContainer(RedisConnectionFactory factory, News news) {
        RedisMessageListenerContainer container = new RedisMessageListenerContainer();
        container.setConnectionFactory(factory);
        container.addMessageListener(
                (message, pattern) -> news.heard.add(message.toString()), new ChannelTopic("news"));
        return container;
    }

    @Bean
    Database database() {
        throw new IllegalStateException("The production database is unreachable");
    }

    /** The orders, which a real database would store. */
    public interface Database {
        void insert(String order);
    }

    /** The messages that this instance has received. */
    @Component
    public static class News {
        public final List<String> heard = new ArrayList<>();
    }

    /** Counts seconds. */
    @Component
    public static class Ticker {
        public int ticks;

        @Scheduled(initialDelay = 1000, fixedRate = 1000)
        void tick() {
            ticks++;
        }
    }

    /** Uses Redis through each of Spring's proxies. */
    @Component
    public static class Orders {
        private final StringRedisTemplate redis;
        private final Database database;
        private int attempts;

        Orders(StringRedisTemplate redis, Database database) {
            this.redis = redis;
            this.database = database;
        }

        public void place(String item) {
            database.insert(item);
            redis.convertAndSend("news", item);
        }

        @Cacheable(cacheNames = "prices", key = "#p0")
        public Long price(String item) {
            return redis.opsForValue().increment("lookups");
        }

        @Async
        public CompletableFuture<String> threadOfAsyncCall() {
            redis.opsForValue().set("async", "done");
            return CompletableFuture.completedFuture(Thread.currentThread().getName());
        }

        @Retryable(maxRetries = 3, delay = 1000)
        public void reserve(String item) {
            attempts++;
            redis.opsForSet().add("reserved", item);
        }

        public int attempts() {
            return attempts;
        }
    }
}
