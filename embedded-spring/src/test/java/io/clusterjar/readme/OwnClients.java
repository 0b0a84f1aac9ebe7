package io.clusterjar.readme;

import io.clusterjar.EmbeddedCluster;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.models.partitions.RedisClusterNode;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisSentinelClient;

/** The code of docs/guides/tests/client-configuration.md. {@link ClientSetUpsTest} runs it under each fault. */
final class OwnClients {
    private OwnClients() {}

    @SuppressWarnings("deprecation") // Lettuce 7 enables the triggers by default.
    static RedisClusterClient lettuce(EmbeddedCluster cluster) {
        ClusterTopologyRefreshOptions refresh = ClusterTopologyRefreshOptions.builder()
                .enableAllAdaptiveRefreshTriggers() // refresh after MOVED, ASK and reconnects
                .adaptiveRefreshTriggersTimeout(Duration.ofSeconds(1)) // at most once a second
                .enablePeriodicRefresh(Duration.ofSeconds(5)) // a silent master fires no trigger
                .build();
        RedisClusterClient client = RedisClusterClient.create(cluster.addresses().stream()
                .map(it -> RedisURI.create("redis://" + it + "?timeout=2s")) // limits a topology refresh
                .toList());
        client.setOptions(ClusterClientOptions.builder()
                .topologyRefreshOptions(refresh)
                .nodeFilter(node -> !node.is(RedisClusterNode.NodeFlag.FAIL)
                        || !node.getSlots().isEmpty())
                .timeoutOptions(TimeoutOptions.enabled(Duration.ofSeconds(2))) // the default is 60s
                .socketOptions(SocketOptions.builder()
                        .connectTimeout(Duration.ofSeconds(1))
                        .build())
                .build());
        return client;
    }

    static StatefulRedisConnection<String, String> lettuceUnderSentinel(
            RedisClient client, List<String> sentinels, String masterName) {
        client.setOptions(ClientOptions.builder()
                .timeoutOptions(TimeoutOptions.enabled()) // also for asynchronous commands
                .socketOptions(SocketOptions.builder()
                        .connectTimeout(Duration.ofSeconds(1))
                        .build())
                .build());
        String uri = "redis-sentinel://" + String.join(",", sentinels) + "?timeout=2s#" + masterName;
        return MasterReplica.connect(client, StringCodec.UTF8, RedisURI.create(uri));
    }

    static redis.clients.jedis.RedisClusterClient jedis(EmbeddedCluster cluster) {
        return redis.clients.jedis.RedisClusterClient.builder()
                .nodes(cluster.addresses().stream().map(HostAndPort::from).collect(Collectors.toSet()))
                .clientConfig(
                        DefaultJedisClientConfig.builder().timeoutMillis(1_000).build())
                .poolConfig(limitedPool())
                .maxTotalRetriesDuration(Duration.ofSeconds(5)) // limits one call
                .build();
    }

    static RedisSentinelClient jedisUnderSentinel(List<String> sentinels, String masterName) {
        return RedisSentinelClient.builder()
                .masterName(masterName)
                .sentinels(sentinels.stream().map(HostAndPort::from).collect(Collectors.toSet()))
                .poolConfig(limitedPool())
                .build();
    }

    static ConnectionPoolConfig limitedPool() {
        ConnectionPoolConfig pool = new ConnectionPoolConfig();
        pool.setMaxWait(Duration.ofSeconds(1)); // by default, a thread can wait forever for the old master's pool
        return pool;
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

    static <T> T retry(Supplier<T> call) throws InterruptedException {
        long deadlineNs = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (true) {
            try {
                return call.get();
            } catch (RuntimeException e) {
                if (isPermanent(e) || System.nanoTime() - deadlineNs > 0) {
                    throw e;
                }
                Thread.sleep(500);
            }
        }
    }

    static boolean isPermanent(Throwable e) {
        // If Lettuce can connect to no node, it adds the error of each as a suppressed exception.
        var nodes = causes(e).flatMap(it -> Stream.of(it.getSuppressed())).toList();
        return hasCode(e, "ERR|WRONGTYPE|NOAUTH|WRONGPASS|NOPERM|CROSSSLOT|NOSCRIPT")
                || (!nodes.isEmpty() && nodes.stream().allMatch(it -> hasCode(it, "NOAUTH|WRONGPASS")));
    }

    static boolean hasCode(Throwable e, String codes) {
        return causes(e).anyMatch(it -> String.valueOf(it.getMessage()).matches("(?s)(" + codes + ") .*"));
    }

    static Stream<Throwable> causes(Throwable e) {
        return Stream.iterate(e, Objects::nonNull, Throwable::getCause).limit(10); // causes can form a cycle
    }
}
