package com.example.shop;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.stereotype.Component;

/** Distributed locks, shared by all instances of the shop. */
@Component
class Locks {
    private static final RedisScript<Long> RELEASE = RedisScript.of("""
            if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end
            return 0
            """, Long.class);

    private final StringRedisTemplate redis;

    Locks(StringRedisTemplate redis) {
        this.redis = redis;
    }

    /** Acquires the lock if it is free. The lock expires after {@code atMost} even if it is not closed. */
    Optional<Lock> tryLock(String name, Duration atMost) {
        String holder = UUID.randomUUID().toString();
        boolean taken = Boolean.TRUE.equals(redis.opsForValue().setIfAbsent(name, holder, atMost));
        // Check the holder on release: the lock may have expired and been acquired by another request.
        return taken ? Optional.of(() -> redis.execute(RELEASE, List.of(name), holder)) : Optional.empty();
    }

    interface Lock extends AutoCloseable {
        @Override
        void close();
    }
}
