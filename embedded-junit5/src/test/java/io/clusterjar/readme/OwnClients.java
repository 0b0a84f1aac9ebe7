package io.clusterjar.readme;

import io.clusterjar.EmbeddedCluster;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import java.time.Duration;
import java.util.stream.Collectors;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;

/** What docs/guides/client-configuration.md shows, word for word; {@link OwnClientsTest} takes each through a fail-over. */
final class OwnClients {
    private OwnClients() {}

    @SuppressWarnings("deprecation") // The newest have these triggers on by themselves.
    static RedisClusterClient lettuce(EmbeddedCluster cluster) {
        ClusterTopologyRefreshOptions refresh = ClusterTopologyRefreshOptions.builder()
                .enableAllAdaptiveRefreshTriggers() // look again after MOVED, ASK and lost connections
                .adaptiveRefreshTriggersTimeout(Duration.ofSeconds(1)) // but not more often than this
                .enablePeriodicRefresh(Duration.ofSeconds(5)) // a master that says nothing triggers nothing
                .build();
        RedisClusterClient client = RedisClusterClient.create(cluster.addresses().stream()
                .map(it -> RedisURI.create("redis://" + it))
                .toList());
        client.setOptions(ClusterClientOptions.builder()
                .topologyRefreshOptions(refresh)
                .timeoutOptions(TimeoutOptions.enabled(Duration.ofSeconds(2))) // else 60 s for a node that is gone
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
                        .socketTimeoutMillis(1_000) // each attempt at a node that is gone takes this long
                        .build())
                .maxAttempts(10) // the default of 5 is over before a replica is elected
                .maxTotalRetriesDuration(Duration.ofSeconds(20)) // longer than the node timeout and an election
                .build();
    }

    static RedissonClient redisson(EmbeddedCluster cluster) {
        Config config = new Config();
        config.useClusterServers()
                .addNodeAddress(
                        cluster.addresses().stream().map(it -> "redis://" + it).toArray(String[]::new))
                .setScanInterval(1_000) // how often it looks who is master; 5 s by default
                .setTimeout(1_000)
                .setRetryAttempts(10);
        return Redisson.create(config);
    }
}
