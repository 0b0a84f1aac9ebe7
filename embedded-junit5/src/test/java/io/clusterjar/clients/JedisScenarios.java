package io.clusterjar.clients;

import io.clusterjar.ClusterNode;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.RedisProtocol;

/** Runs the scenarios with Jedis, which follows redirects and retries on its own. */
@SuppressWarnings("deprecation") // JedisCluster is widely used and exists in every major version
@Timeout(value = 5, unit = TimeUnit.MINUTES)
abstract class JedisScenarios extends ClusterClientScenarios {
    private static final int TIMEOUT_MS = 300;
    private static final int MAX_ATTEMPTS = 10;

    private final RedisProtocol protocol;

    JedisScenarios(RedisProtocol protocol) {
        this.protocol = protocol;
    }

    @Override
    String artifact() {
        return "jedis";
    }

    @Override
    Class<?> clientType() {
        return Jedis.class;
    }

    @Override
    Client connect(String host, int port) {
        DefaultJedisClientConfig config = DefaultJedisClientConfig.builder()
                .timeoutMillis(TIMEOUT_MS)
                .protocol(protocol)
                .build();
        JedisCluster jedis = new JedisCluster(
                Set.of(new HostAndPort(host, port)),
                config,
                MAX_ATTEMPTS,
                new org.apache.commons.pool2.impl.GenericObjectPoolConfig<>());
        return new JedisClient(jedis);
    }

    private record JedisClient(JedisCluster jedis) implements Client {
        @Override
        public void set(String key, String value) {
            jedis.set(key, value);
        }

        @Override
        public String get(String key) {
            return jedis.get(key);
        }

        @Override
        public void send(ClusterNode node, String... args) {
            try (Connection connection = connectionTo(node)) {
                Command command = Command.valueOf(args[0]);
                connection.executeCommand(new redis.clients.jedis.CommandArguments(command)
                        .addObjects((Object[]) Arrays.copyOfRange(args, 1, args.length)));
            }
        }

        @Override
        public List<String> keysInSlot(ClusterNode node, int slot) {
            try (Connection connection = connectionTo(node);
                    Jedis direct = new Jedis(connection)) {
                return direct.clusterGetKeysInSlot(slot, 10);
            }
        }

        private Connection connectionTo(ClusterNode node) {
            return jedis.getClusterNodes().get(node.address()).getResource();
        }

        @Override
        public void close() {
            jedis.close();
        }
    }
}
