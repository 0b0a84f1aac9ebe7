package com.example.shop;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.data.redis.core.HashOperations;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.stereotype.Service;

/** Shopping carts, each stored as a hash from product to quantity. A hash tag keeps a customer's keys in one slot. */
@Service
public class Carts {
    /** The TTL of a cart, renewed by every change. */
    static final Duration KEPT = Duration.ofMinutes(30);

    /** Updates the cart and its TTL atomically, so that an abandoned cart always expires. */
    private static final RedisScript<Long> PUT = RedisScript.of("""
            redis.call('HSET', KEYS[1], ARGV[1], ARGV[2])
            return redis.call('PEXPIRE', KEYS[1], ARGV[3])
            """, Long.class);

    private final StringRedisTemplate redis;
    private final HashOperations<String, String, String> hashes;

    Carts(StringRedisTemplate redis) {
        this.redis = redis;
        this.hashes = redis.opsForHash();
    }

    static String key(String customer) {
        return "cart:{" + customer + "}";
    }

    /** Sets the absolute quantity, which makes a retry idempotent. */
    public void put(String customer, String good, int count) {
        hashes.delete(taken(customer), good); // outside the script: a slot migration can separate the two keys
        redis.execute(PUT, List.of(key(customer)), good, Integer.toString(count), Long.toString(KEPT.toMillis()));
    }

    /** Returns the cart, including the items of an unfinished order. */
    public Map<String, Integer> of(String customer) {
        Map<String, Integer> goods = goods(taken(customer));
        goods.putAll(goods(key(customer)));
        return goods;
    }

    /**
     * Atomically moves the cart aside for checkout. Later items go into a new cart. If an earlier checkout was
     * interrupted, returns that checkout's items instead.
     */
    Map<String, Integer> take(String customer) {
        if (Boolean.TRUE.equals(redis.hasKey(key(customer)))) {
            redis.renameIfAbsent(key(customer), taken(customer));
        }
        return goods(taken(customer));
    }

    /** Deletes the items of a completed order. */
    void forgetTaken(String customer) {
        redis.delete(taken(customer));
    }

    private static String taken(String customer) {
        return "taken:{" + customer + "}";
    }

    private Map<String, Integer> goods(String key) {
        Map<String, Integer> goods = new TreeMap<>();
        hashes.entries(key).forEach((good, count) -> goods.put(good, Integer.valueOf(count)));
        return goods;
    }
}
