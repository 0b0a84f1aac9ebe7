package io.clusterjar.junit5;

import io.clusterjar.internal.integration.MasterSuccessor;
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
    private final MasterSuccessor successor;

    JedisSentinelProvider(
            String masterName,
            JedisClientConfig config,
            GenericObjectPoolConfig<Connection> pool,
            Set<HostAndPort> sentinels,
            JedisClientConfig sentinelConfig,
            MasterSuccessor successor) {
        super(masterName, config, pool, sentinels, sentinelConfig);
        this.successor = successor;
    }

    @Override
    public Connection getConnection() {
        discardStaleConnections();
        return super.getConnection();
    }

    @Override
    public Connection getConnection(CommandArguments arguments) {
        discardStaleConnections();
        return super.getConnection(arguments);
    }

    private void discardStaleConnections() {
        int port = getCurrentMaster().getPort();
        if (successor.resolve(port) != port) {
            for (Object pool : getConnectionMap().values()) {
                if (pool instanceof Pool<?> connections) {
                    connections.clear();
                }
            }
        }
    }
}
