package io.clusterjar.spring;

import io.clusterjar.frameworks.Reflected;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import redis.clients.jedis.ConnectionPool;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.RedisClusterClient;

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

    /** Reads the private client, whose field has another name and type from Spring Data Redis 4.1. */
    @SuppressWarnings("deprecation") // Spring Data Redis 3.5 and 4.0 use JedisCluster.
    private static void closeIdleConnections(JedisConnectionFactory factory) {
        Object client = new Reflected(factory).field("redisClient", "cluster").value();
        // A pattern switch would load RedisClusterClient, which Jedis 6 lacks.
        if (client instanceof JedisCluster cluster) {
            cluster.getClusterNodes().values().forEach(ConnectionPool::clear);
        } else if (client != null) {
            ((RedisClusterClient) client).getClusterNodes().values().forEach(ConnectionPool::clear);
        }
    }
}
