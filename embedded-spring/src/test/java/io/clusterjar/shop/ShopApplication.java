package io.clusterjar.shop;

import java.time.Duration;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/** An application that uses the common Spring Data Redis features: repositories, a cache, templates and listeners. */
@SpringBootApplication
@EnableCaching
class ShopApplication {
    static final Duration PRICE_TTL = Duration.ofMinutes(10);

    @Bean
    RedisCacheManager caches(RedisConnectionFactory connections) {
        return RedisCacheManager.builder(connections)
                .cacheDefaults(RedisCacheConfiguration.defaultCacheConfig().entryTtl(PRICE_TTL))
                .build();
    }
}
