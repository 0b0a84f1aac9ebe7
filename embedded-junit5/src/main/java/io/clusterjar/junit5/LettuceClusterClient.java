package io.clusterjar.junit5;

import io.lettuce.core.RedisChannelHandler;
import io.lettuce.core.RedisChannelWriter;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.ClusterPushHandler;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.StatefulRedisClusterConnectionImpl;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.lettuce.core.cluster.models.partitions.Partitions;
import io.lettuce.core.cluster.pubsub.StatefulRedisClusterPubSubConnection;
import io.lettuce.core.cluster.topology.ClusterTopologyRefresh;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.json.JsonParser;
import io.lettuce.core.resource.ClientResources;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A Lettuce cluster client that shuts down without logging. Lettuce logs stack traces if it is shut down during a
 * topology refresh, and a warning for each node connection that is already closed.
 */
final class LettuceClusterClient extends RedisClusterClient {
    /** The maximum wait for a running topology refresh. */
    private static final Duration REFRESH_TIMEOUT = Duration.ofSeconds(10);

    private final LettuceTopologyLoader loader;
    private final Set<CompletableFuture<Void>> refreshes = ConcurrentHashMap.newKeySet();
    private volatile boolean closing;

    LettuceClusterClient(ClientResources resources, List<RedisURI> nodes, LettuceTopologyLoader loader) {
        super(resources, nodes);
        this.loader = loader;
    }

    /** Runs in the constructor of the superclass, so only the returned function may read {@link #loader}. */
    @Override
    protected ClusterTopologyRefresh createTopologyRefresh() {
        ClusterTopologyRefresh refresh = super.createTopologyRefresh();
        return (seeds, connectTimeout, discovery) -> loader.load(refresh, seeds, connectTimeout, discovery);
    }

    @Override
    protected <V, K> StatefulRedisClusterConnectionImpl<K, V> newStatefulRedisClusterConnection(
            RedisChannelWriter writer,
            ClusterPushHandler pushHandler,
            RedisCodec<K, V> codec,
            Duration timeout,
            Supplier<JsonParser> parser) {
        return new LettuceClusterConnection<>(writer, pushHandler, codec, timeout, parser);
    }

    /** Prefers the views that know the latest election. Lettuce itself does not compare configuration epochs. */
    @Override
    protected Partitions determinePartitions(Partitions current, Map<RedisURI, Partitions> views) {
        long newest = views.values().stream()
                .mapToLong(LettuceClusterClient::slotEpochSum)
                .max()
                .orElse(0);
        Map<RedisURI, Partitions> newestViews = new LinkedHashMap<>(views);
        newestViews.values().removeIf(view -> slotEpochSum(view) < newest);
        return super.determinePartitions(current, newestViews);
    }

    private static long slotEpochSum(Partitions view) {
        return view.stream()
                .mapToLong(node -> node.getConfigEpoch() * node.getSlots().size())
                .sum();
    }

    /** Has the effect of the option {@code nodeFilter}, but also after a test has set its own options. */
    @Override
    protected CompletableFuture<Partitions> loadPartitionsAsync() {
        return super.loadPartitionsAsync().thenApply(partitions -> {
            partitions.removeAll(partitions.stream()
                    .filter(node -> !LettuceTopologyLoader.isInTopology(node))
                    .toList());
            return partitions;
        });
    }

    /** Tracks the running refreshes. Lettuce reports only those that it has scheduled, not those of a test. */
    @Override
    @SuppressWarnings("CollectionUndefinedEquality") // Futures are compared by identity.
    public CompletionStage<Void> refreshPartitionsAsync() {
        CompletableFuture<Void> finished = new CompletableFuture<>();
        refreshes.add(finished); // Precedes the check, so that prepareShutdown() misses no refresh.
        CompletionStage<Void> refresh = CompletableFuture.completedFuture(null);
        try {
            if (!closing) {
                refresh = super.refreshPartitionsAsync();
            }
            return refresh;
        } finally {
            refresh.whenComplete((result, failure) -> {
                refreshes.remove(finished);
                finished.complete(null);
            });
        }
    }

    /** Stops topology refreshes and closes the cluster connections before shutdown. */
    void prepareShutdown() {
        closing = true;
        for (CompletableFuture<Void> refresh : refreshes) {
            refresh.completeOnTimeout(null, REFRESH_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
        for (Closeable resource : List.copyOf(closeableResources)) {
            if (resource instanceof StatefulRedisClusterConnection
                    || resource instanceof StatefulRedisClusterPubSubConnection) {
                close(resource);
            }
        }
        closeableResources.removeIf(
                resource -> resource instanceof RedisChannelHandler<?, ?> connection && connection.isClosed());
    }

    private static void close(Closeable resource) {
        try {
            resource.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
