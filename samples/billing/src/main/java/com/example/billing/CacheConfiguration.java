package com.example.billing;

import java.time.Duration;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.interceptor.LoggingCacheErrorHandler;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/**
 * The Redis cache. If Redis fails, the service logs the error and uses the database.
 *
 * <p>Bug 4: entries have no TTL, which is Spring's default, so one lost invalidation leaves a stale value for ever.
 * Retries are no fix, because a failover can undo an acknowledged {@code DEL}. A TTL limits how long a value is stale.
 */
@Configuration(proxyBeanMethods = false)
class CacheConfiguration implements CachingConfigurer {
    private static final Duration TTL = Duration.ofSeconds(30);

    @Bean
    RedisCacheManager cacheManager(
            RedisConnectionFactory connections, @Value("${billing.fix.cache-ttl}") boolean expires) {
        RedisCacheConfiguration defaults = RedisCacheConfiguration.defaultCacheConfig();
        return RedisCacheManager.builder(connections)
                .cacheDefaults(expires ? defaults.entryTtl(TTL) : defaults)
                .build();
    }

    @Override
    public CacheErrorHandler errorHandler() {
        return new LoggingCacheErrorHandler();
    }
}
