package com.example.shop;

import java.time.Duration;
import java.util.List;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.stereotype.Component;

/** Limits each customer's requests across all instances. A one-minute window starts with the first request. */
@Component
class RateLimiter {
    static final int LIMIT = 20;
    static final Duration WINDOW = Duration.ofMinutes(1);

    private static final RedisScript<Long> COUNT = RedisScript.of("""
            local count = redis.call('INCR', KEYS[1])
            if count == 1 then redis.call('PEXPIRE', KEYS[1], ARGV[1]) end
            return count
            """, Long.class);

    private final StringRedisTemplate redis;

    RateLimiter(StringRedisTemplate redis) {
        this.redis = redis;
    }

    boolean allows(String customer) {
        Long count = redis.execute(COUNT, List.of("requests:{" + customer + "}"), Long.toString(WINDOW.toMillis()));
        return count <= LIMIT;
    }
}
