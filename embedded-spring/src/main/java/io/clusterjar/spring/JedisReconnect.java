package io.clusterjar.spring;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.pool2.impl.GenericObjectPool;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import redis.clients.jedis.Jedis;

/**
 * Closes the idle connections of Jedis after a change of address. Otherwise each of them makes a command time out. A
 * connection that is in use ends with its own timeout. Loaded only if Jedis and Spring Data Redis are present.
 */
final class JedisReconnect implements BeanPostProcessor, PriorityOrdered {
    private final AddressWatch watch;

    JedisReconnect(AddressWatch watch) {
        this.watch = watch;
    }

    /** In time for beans that other post-processors need. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof JedisConnectionFactory factory && factory.isRedisClusterAware()) {
            watch.addListener(_ -> closeIdleConnections(factory));
        }
        return bean;
    }

    /** The client's field has another name from Spring Data Redis 4.1, and Jedis 3 wraps each pool. */
    private static void closeIdleConnections(Object factory) {
        DirectFieldAccessor fields = new DirectFieldAccessor(factory);
        Object client = fields.getPropertyValue(fields.isReadableProperty("cluster") ? "cluster" : "redisClient");
        if (client != null && call(client, "getClusterNodes") instanceof Map<?, ?> pools) {
            for (Object pool : pools.values()) {
                DirectFieldAccessor wrapper = new DirectFieldAccessor(pool);
                Object own =
                        wrapper.isReadableProperty("internalPool") ? wrapper.getPropertyValue("internalPool") : pool;
                clear((GenericObjectPool<?>) Objects.requireNonNull(own));
            }
        }
    }

    /** Before version 5, Jedis sends {@code QUIT} on each open connection that it destroys, and waits for the reply. */
    private static <T> void clear(GenericObjectPool<T> pool) {
        if (!ClassUtils.hasMethod(Jedis.class, "quit")) {
            pool.clear();
            return;
        }
        try {
            for (int left = pool.getNumIdle(); left > 0 && pool.getNumIdle() > 0; left--) {
                T connection = pool.borrowObject(Duration.ZERO);
                try {
                    call(connection, "disconnect");
                } finally {
                    pool.invalidateObject(connection);
                }
            }
        } catch (Exception e) {
            throw new IllegalStateException("Cannot close an idle connection of Jedis", e);
        }
    }

    private static @Nullable Object call(Object target, String method) {
        return ReflectionUtils.invokeMethod(ClassUtils.getMethod(target.getClass(), method), target);
    }
}
