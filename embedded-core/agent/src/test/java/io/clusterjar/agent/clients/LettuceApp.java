package io.clusterjar.agent.clients;

import io.clusterjar.agent.DeploymentType;
import io.clusterjar.agent.RedisAddresses;
import io.lettuce.core.AbstractRedisClient;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.ReadFrom;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.lettuce.core.cluster.api.async.RedisClusterAsyncCommands;
import io.lettuce.core.cluster.api.reactive.RedisClusterReactiveCommands;
import io.lettuce.core.cluster.api.sync.RedisClusterCommands;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;
import io.lettuce.core.masterreplica.StatefulRedisMasterReplicaConnection;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.Slf4JLoggerFactory;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Lettuce 6.8 or later with its default threads and timers. The property {@value #API} selects {@code sync} (the
 * default), {@code async} or {@code reactive}. Without a cluster, it uses a master-replica connection.
 */
public final class LettuceApp extends CountingApp {
    public static final String API = "lettuce.api";

    private AbstractRedisClient client;
    private RedisClusterCommands<String, String> sync;
    private RedisClusterAsyncCommands<String, String> async;
    private RedisClusterReactiveCommands<String, String> reactive;

    /** Sends the logs of Lettuce and Netty to SLF4J, which discards them, in place of {@code java.util.logging}. */
    public static void silenceLogs() {
        InternalLoggerFactory.setDefaultFactory(Slf4JLoggerFactory.INSTANCE);
    }

    @Override
    void connect() {
        silenceLogs();
        RedisAddresses redis = instance.redis();
        StatefulRedisPubSubConnection<String, String> subscriber =
                redis.type() == DeploymentType.CLUSTER ? connectToCluster(redis) : connectToMaster(redis);
        subscriber.addListener(new RedisPubSubAdapter<>() {
            @Override
            public void message(String channel, String message) {
                onMessage();
            }
        });
        subscriber.sync().subscribe(CHANNEL);
    }

    @SuppressWarnings("deprecation") // applications still call reactive()
    private StatefulRedisPubSubConnection<String, String> connectToCluster(RedisAddresses redis) {
        RedisClusterClient cluster = RedisClusterClient.create(uris(redis, TIMEOUT));
        client = cluster;
        cluster.setOptions(ClusterClientOptions.builder()
                .timeoutOptions(TimeoutOptions.enabled())
                .topologyRefreshOptions(ClusterTopologyRefreshOptions.builder()
                        .enablePeriodicRefresh(Duration.ofSeconds(5))
                        .build())
                .build());
        StatefulRedisClusterConnection<String, String> connection = cluster.connect();
        connection.setReadFrom(ReadFrom.ANY);
        sync = connection.sync();
        async = connection.async();
        reactive = connection.reactive();
        return cluster.connectPubSub();
    }

    @SuppressWarnings("deprecation") // applications still call reactive()
    private StatefulRedisPubSubConnection<String, String> connectToMaster(RedisAddresses redis) {
        RedisURI uri = uris(redis, TIMEOUT).get(0);
        if (redis.type() == DeploymentType.SENTINEL) {
            RedisURI.Builder sentinels = RedisURI.builder()
                    .withSentinelMasterId(redis.masterName().orElseThrow())
                    .withTimeout(TIMEOUT);
            uris(redis, TIMEOUT).forEach(sentinels::withSentinel);
            uri = sentinels.build();
        }
        RedisClient standalone = RedisClient.create(uri);
        client = standalone;
        standalone.setOptions(
                ClientOptions.builder().timeoutOptions(TimeoutOptions.enabled()).build());
        StatefulRedisMasterReplicaConnection<String, String> connection =
                MasterReplica.connect(standalone, StringCodec.UTF8, uri);
        connection.setReadFrom(ReadFrom.REPLICA_PREFERRED);
        sync = connection.sync();
        async = connection.async();
        reactive = connection.reactive();
        return standalone.connectPubSub();
    }

    static List<RedisURI> uris(RedisAddresses redis, Duration timeout) {
        return redis.nodes().stream()
                .map(node -> RedisURI.create("redis://" + node + "?timeout=" + timeout.toSeconds() + "s"))
                .toList();
    }

    private String api() {
        return instance.properties().getOrDefault(API, "sync");
    }

    @Override
    void visit(String key) throws Exception {
        if (api().equals("async")) {
            async.incr(key)
                    .thenComposeAsync(count -> async.get(key)) // on the common pool
                    .thenCompose(count -> async.publish(CHANNEL, key))
                    .toCompletableFuture()
                    .get();
        } else {
            sync.incr(key);
            sync.get(key);
            sync.publish(CHANNEL, key);
        }
    }

    @Override
    void count() throws Exception {
        if (!api().equals("reactive")) {
            super.count();
            return;
        }
        Flux.interval(PERIOD)
                .takeWhile(tick -> !run.isOver())
                .map(CountingApp::key)
                .flatMap(key -> reactive.incr(key)
                        .then(reactive.publish(CHANNEL, key))
                        .timeout(TIMEOUT.dividedBy(2))
                        .doOnNext(receivers -> onAcknowledged(key))
                        .onErrorResume(this::isExpected, e -> Mono.fromRunnable(() -> run.reached(FAILED))))
                .blockLast();
    }

    @Override
    boolean isExpected(Throwable failure) {
        Throwable cause = failure instanceof ExecutionException ? failure.getCause() : failure;
        return cause instanceof RedisException
                || cause instanceof TimeoutException
                || cause instanceof CancellationException
                || cause instanceof IOException;
    }

    @Override
    void close() {
        client.shutdown();
    }
}
