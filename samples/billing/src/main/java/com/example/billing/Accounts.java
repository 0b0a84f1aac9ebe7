package com.example.billing;

import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.stereotype.Service;

/**
 * The amounts that customers owe, each in a Redis hash.
 *
 * <p>Bug 1: a command that timed out may still be executed, so its retry charges twice. The fix records the order in
 * the same hash and the same script as the charge. A failover can lose both, but never only one of them.
 */
@Service
public class Accounts {
    private static final String TOTAL = "total";
    private static final RedisScript<Long> CHARGE_ONCE = RedisScript.of("""
            local first = redis.call('HSETNX', KEYS[1], 'order:' .. ARGV[1], ARGV[2]) == 1
            return redis.call('HINCRBY', KEYS[1], 'total', first and ARGV[2] or 0)
            """, Long.class);

    private final StringRedisTemplate redis;
    private final boolean idempotent;

    Accounts(StringRedisTemplate redis, @Value("${billing.fix.idempotency-key}") boolean idempotent) {
        this.redis = redis;
        this.idempotent = idempotent;
    }

    /** Charges an order to a customer, and returns the customer's new total in cents. */
    @Retryable(includes = DataAccessException.class, maxRetries = 3, delay = 500)
    public long charge(String customer, long order, long cents) {
        if (idempotent) {
            return redis.execute(CHARGE_ONCE, List.of(key(customer)), Long.toString(order), Long.toString(cents));
        }
        return redis.opsForHash().increment(key(customer), TOTAL, cents);
    }

    /** Returns the customer's total in cents. After a node lost power, an idle connection fails on its next use. */
    @Retryable(includes = DataAccessException.class, maxRetries = 1, delay = 500)
    public long total(String customer) {
        String total = redis.<String, String>opsForHash().get(key(customer), TOTAL);
        return total == null ? 0 : Long.parseLong(total);
    }

    private static String key(String customer) {
        return "account:" + customer;
    }
}
