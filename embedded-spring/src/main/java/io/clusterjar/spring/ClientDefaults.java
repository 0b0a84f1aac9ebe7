package io.clusterjar.spring;

/**
 * Default settings for the application's Redis client. The application's own settings take precedence.
 *
 * @since 0.1.0
 */
public enum ClientDefaults {
    /** No defaults. The client handles a failover exactly as it does in production. */
    NONE,

    /**
     * Settings for fast failover recovery, for tests that do not examine the client configuration. They have the lowest
     * property precedence:
     *
     * <pre>{@code
     * spring.data.redis.timeout=3s
     * spring.data.redis.connect-timeout=2s
     * spring.data.redis.lettuce.cluster.refresh.period=1s
     * }</pre>
     *
     * <p>Lettuce then refreshes the topology every second of real time, and resends the commands queued for a crashed
     * master to its successor. The application's own Lettuce customizers run later and can override this.
     *
     * <p>A command can still time out after a power loss, a pause or an isolation, which leave the connections to the
     * old master open. It can also time out while a fault withholds the announcement of the new master, because Lettuce
     * gets the topology from any node.
     *
     * <p>Under Sentinel, these settings do not cover a power loss, a pause or an isolation: Lettuce stays on the old
     * master, as in production. Add {@code spring.data.redis.lettuce.read-from=upstream}. If the
     * application uses transactions, also set {@code spring.data.redis.lettuce.pool.enabled=false}, because those that
     * fail during a failover can exhaust a pool. Without a pool, each pipeline or transaction connects to every node
     * and sentinel.
     *
     * <p>With Jedis, this sets only the timeouts. With Jedis and Sentinel, the first command after a failover can fail.
     *
     * @since 0.1.0
     */
    FAST_FAILOVER
}
