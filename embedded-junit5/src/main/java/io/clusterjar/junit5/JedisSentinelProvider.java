package io.clusterjar.junit5;

import io.clusterjar.frameworks.MasterSuccessor;
import java.util.Arrays;
import java.util.Set;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.providers.SentineledConnectionProvider;
import redis.clients.jedis.util.Pool;

/**
 * The connections of an injected Sentinel client of Jedis. Jedis does not retry, so a pooled connection to a lost
 * master would fail the first command after a failover. This provider discards those connections once there is a
 * successor; the client's address mapper sends new ones to it.
 */
final class JedisSentinelProvider extends SentineledConnectionProvider {
    /** True from Jedis 7.1. Before, {@code getConnectionMap()} borrows a connection. */
    private static final boolean EXPOSES_POOL = Arrays.stream(SentineledConnectionProvider.class.getDeclaredMethods())
            .anyMatch(method -> method.getName().equals("getConnectionMap"));

    private final JedisClientConfig config;
    private final MasterSuccessor successor;

    JedisSentinelProvider(
            String masterName,
            JedisClientConfig config,
            GenericObjectPoolConfig<Connection> pool,
            Set<HostAndPort> sentinels,
            JedisClientConfig sentinelConfig,
            MasterSuccessor successor) {
        super(masterName, config, pool, sentinels, sentinelConfig);
        this.config = config;
        this.successor = successor;
    }

    @Override
    public Connection getConnection() {
        HostAndPort master = getCurrentMaster();
        if (successor.resolve(master.getPort()) == master.getPort()) {
            return super.getConnection();
        }
        if (!EXPOSES_POOL) {
            return new Connection(master, config); // Bypasses the pool until a sentinel announces the successor.
        }
        for (Object pool : getConnectionMap().values()) {
            if (pool instanceof Pool<?> connections) {
                connections.clear();
            }
        }
        return super.getConnection();
    }

    @Override
    public Connection getConnection(CommandArguments arguments) {
        return getConnection();
    }
}
