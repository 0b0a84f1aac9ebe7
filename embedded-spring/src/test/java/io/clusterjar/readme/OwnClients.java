package io.clusterjar.readme;

import io.clusterjar.EmbeddedCluster;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.PartitionException;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;
import java.io.IOException;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisConnectionException;
import org.redisson.client.RedisNodeNotFoundException;
import org.redisson.client.RedisTimeoutException;
import org.redisson.config.Config;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** The code of docs/guides/tests/client-configuration.md. {@link ClientSetUpsTest} runs it under each fault. */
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
                .map(it -> RedisURI.create("redis://" + it + "?timeout=2s")) // limits a topology refresh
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
                .clientConfig(DefaultJedisClientConfig.builder()
                        .connectionTimeoutMillis(1_000)
                        .socketTimeoutMillis(1_000) // the cost of each attempt on an unresponsive node
                        .build())
                .maxTotalRetriesDuration(Duration.ofSeconds(5)) // limits one call
                .build();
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

    static <T> T retry(Predicate<Throwable> hasNoMaster, Supplier<T> call) throws InterruptedException {
        long deadlineNs = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (true) {
            try {
                return call.get();
            } catch (RuntimeException e) {
                boolean isFailover = withCauses(e)
                        .anyMatch(cause -> hasNoMaster.test(cause)
                                || startsWith(cause, "CLUSTERDOWN", "LOADING", "MASTERDOWN", "NOREPLICAS", "READONLY"));
                if (!isFailover || System.nanoTime() - deadlineNs > 0) {
                    throw e;
                }
                Thread.sleep(500);
            }
        }
    }

    static Stream<Throwable> withCauses(Throwable e) {
        Stream<Throwable> causes = Stream.concat(Stream.ofNullable(e.getCause()), Stream.of(e.getSuppressed()));
        return Stream.concat(Stream.of(e), causes.flatMap(OwnClients::withCauses));
    }

    static boolean startsWith(Throwable e, String... prefixes) {
        return Stream.of(prefixes).anyMatch(String.valueOf(e.getMessage())::startsWith);
    }

    static boolean lettuceHasNoMaster(Throwable e) {
        return e instanceof RedisCommandTimeoutException
                || e instanceof TimeoutException
                || e instanceof PartitionException
                || e instanceof CancellationException // queued for the old master
                || (e instanceof RedisException && withCauses(e).anyMatch(IOException.class::isInstance))
                || startsWith(e, "Redis command timed out") // a pipeline of Spring
                || startsWith(e, "Master is currently unknown", "Cannot determine a node to read")
                || startsWith(e, "Cannot determine topology", "Cannot attach to Redis Sentinel")
                || startsWith(e, "Connection closed", "Connection is closed"); // by a topology refresh
    }

    static boolean jedisHasNoMaster(Throwable e) {
        return e instanceof JedisConnectionException
                || startsWith(e, "No more cluster attempts left", "Cluster retry deadline exceeded")
                || startsWith(e, "Could not get a resource"); // the pool of the old master has closed
    }

    static boolean redissonHasNoMaster(Throwable e) {
        return e instanceof RedisTimeoutException
                || e instanceof RedisConnectionException
                || e instanceof RedisNodeNotFoundException
                || e instanceof SocketException
                || startsWith(e, "Connection reset", "Broken pipe");
    }
}
