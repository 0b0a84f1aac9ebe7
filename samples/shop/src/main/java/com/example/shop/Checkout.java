package com.example.shop;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.stereotype.Service;

/**
 * Turns carts into orders, one at a time per customer. If a reply is lost, a retry can duplicate the order. Preventing
 * that would require an idempotency key.
 */
@Service
public class Checkout {
    static final Duration AT_MOST = Duration.ofSeconds(30);

    private final StringRedisTemplate redis;
    private final Carts carts;
    private final Locks locks;

    Checkout(StringRedisTemplate redis, Carts carts, Locks locks) {
        this.redis = redis;
        this.carts = carts;
        this.locks = locks;
    }

    static String lock(String customer) {
        return "checkout:{" + customer + "}";
    }

    /** Places an order. Returns false if the cart is empty or another checkout is in progress. */
    public boolean order(String customer) {
        Locks.Lock lock = locks.tryLock(lock(customer), AT_MOST).orElse(null);
        if (lock == null) {
            return false;
        }
        try (lock) {
            Map<String, Integer> goods = carts.take(customer);
            if (goods.isEmpty()) {
                return false;
            }
            redis.opsForList().rightPush("orders:{" + customer + "}", goods.toString());
            carts.forgetTaken(customer);
            return true;
        }
    }

    public List<String> orders(String customer) {
        return redis.opsForList().range("orders:{" + customer + "}", 0, -1);
    }
}
