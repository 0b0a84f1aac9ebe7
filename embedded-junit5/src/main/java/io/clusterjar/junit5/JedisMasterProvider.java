package io.clusterjar.junit5;

import io.clusterjar.frameworks.MasterSuccessor;
import io.clusterjar.frameworks.recovery.JedisRecovery;
import io.clusterjar.frameworks.recovery.RecoverableClient;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPool;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisSentinelPool;
import redis.clients.jedis.providers.ConnectionProvider;

/**
 * The connections to a Sentinel master for Jedis before 4.4, which has no Sentinel provider. A change of master
 * replaces the pool. Thread-safe.
 */
@SuppressWarnings("deprecation") // Later versions replace JedisSentinelPool.
final class JedisMasterProvider implements ConnectionProvider, RecoverableClient {
    /** Follows the announcements of the sentinels. Its own connections are not used. */
    private final JedisSentinelPool sentinels;

    private final MasterSuccessor successor;
    private final Function<HostAndPort, ConnectionPool> pools;
    private @Nullable HostAndPort master;
    private @Nullable ConnectionPool pool;

    JedisMasterProvider(
            JedisSentinelPool sentinels, MasterSuccessor successor, Function<HostAndPort, ConnectionPool> pools) {
        this.sentinels = sentinels;
        this.successor = successor;
        this.pools = pools;
    }

    @Override
    public Connection getConnection() {
        return currentPool().getResource();
    }

    @Override
    public Connection getConnection(CommandArguments arguments) {
        return getConnection();
    }

    private synchronized ConnectionPool currentPool() {
        HostAndPort announced = sentinels.getCurrentHostMaster();
        HostAndPort current = new HostAndPort(announced.getHost(), successor.resolve(announced.getPort()));
        if (pool == null || !current.equals(master)) {
            closePool();
            master = current;
            pool = pools.apply(current);
        }
        return pool;
    }

    @Override
    public synchronized void recover() {
        new JedisRecovery(sentinels).recover();
        if (pool != null) {
            pool.clear();
        }
    }

    private synchronized void closePool() {
        if (pool != null) {
            pool.close();
        }
    }

    @Override
    public void close() {
        try (sentinels) {
            closePool();
        }
    }
}
