package io.clusterjar.readme;

import io.clusterjar.EmbeddedCluster;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisClusterException;
import redis.clients.jedis.exceptions.JedisClusterOperationException;

/** The clients of docs/guides/tests/client-configuration.md. {@link OwnClientsTest} tests each in a failover. */
final class OwnClients {
    private OwnClients() {}

    @SuppressWarnings("deprecation") // Lettuce 7 enables the triggers by default.
    static RedisClusterClient lettuce(EmbeddedCluster cluster) {
        ClusterTopologyRefreshOptions refresh = ClusterTopologyRefreshOptions.builder()
                .enableAllAdaptiveRefreshTriggers() // refresh after MOVED, ASK and reconnects
                .adaptiveRefreshTriggersTimeout(Duration.ofSeconds(1)) // at most once a second
                .enablePeriodicRefresh(Duration.ofSeconds(5)) // an unresponsive master fires no trigger
                .build();
        RedisClusterClient client = RedisClusterClient.create(cluster.addresses().stream()
                .map(it -> RedisURI.create("redis://" + it))
                .toList());
        client.setOptions(ClusterClientOptions.builder()
                .topologyRefreshOptions(refresh)
                .timeoutOptions(TimeoutOptions.enabled(Duration.ofSeconds(2))) // the default is 60s
                .socketOptions(SocketOptions.builder()
                        .connectTimeout(Duration.ofSeconds(1))
                        .build())
                .build());
        return client;
    }

    static redis.clients.jedis.RedisClusterClient jedis(EmbeddedCluster cluster) {
        return redis.clients.jedis.RedisClusterClient.builder()
                .nodes(cluster.addresses().stream().map(HostAndPort::from).collect(Collectors.toSet()))
                .clientConfig(DefaultJedisClientConfig.builder()
                        .connectionTimeoutMillis(1_000)
                        .socketTimeoutMillis(1_000) // the cost of each attempt on an unresponsive node
                        .build())
                .maxTotalRetriesDuration(Duration.ofSeconds(5)) // limits one call
                .build();
    }

    static <T> T retry(Supplier<T> call) throws InterruptedException {
        long deadlineNs = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (true) {
            try {
                return call.get();
            } catch (JedisClusterOperationException | JedisClusterException e) { // no attempts left, or CLUSTERDOWN
                if (System.nanoTime() - deadlineNs > 0) {
                    throw e;
                }
                Thread.sleep(500);
            }
        }
    }

    static RedissonClient redisson(EmbeddedCluster cluster) {
        Config config = new Config();
        config.useClusterServers()
                .addNodeAddress(
                        cluster.addresses().stream().map(it -> "redis://" + it).toArray(String[]::new))
                .setScanInterval(1_000) // topology refresh; the default is 5s
                .setTimeout(1_000)
                .setRetryAttempts(10);
        return Redisson.create(config);
    }
}
