package io.clusterjar.junit5;

import io.lettuce.core.RedisConnectionException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.models.partitions.Partitions;
import io.lettuce.core.cluster.models.partitions.RedisClusterNode;
import io.lettuce.core.cluster.models.partitions.RedisClusterNode.NodeFlag;
import io.lettuce.core.cluster.topology.ClusterTopologyRefresh;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/**
 * Loads the topology for an injected Lettuce cluster client without waiting for unreachable nodes. Lettuce runs one
 * refresh at a time and waits a full command timeout for a node that does not reply, for example one that crashed
 * during the refresh. A command queued for that node would time out first. Thread-safe.
 */
final class LettuceTopologyLoader {
    private static final long CHECK_INTERVAL_MS = 50;

    private final Supplier<Set<Integer>> unreachablePorts;
    private final LettuceChannels channels;
    private final ScheduledExecutorService executor;
    private final boolean onClusterClock;

    LettuceTopologyLoader(
            Supplier<Set<Integer>> unreachablePorts,
            LettuceChannels channels,
            ScheduledExecutorService executor,
            boolean onClusterClock) {
        this.unreachablePorts = unreachablePorts;
        this.channels = channels;
        this.executor = executor;
        this.onClusterClock = onClusterClock;
    }

    /**
     * Keeps a failed master until another node owns its slots. Lettuce rejects commands for a slot without an owner,
     * and resends the commands queued for a node only when that node leaves the topology.
     */
    static boolean isInTopology(RedisClusterNode node) {
        return !node.is(NodeFlag.FAIL) || !node.getSlots().isEmpty();
    }

    /** Queries the reachable seeds, and starts again if another node becomes unreachable before they have replied. */
    @SuppressWarnings("FutureReturnValueIgnored")
    CompletableFuture<Map<RedisURI, Partitions>> load(
            ClusterTopologyRefresh refresh, Iterable<RedisURI> seeds, Duration connectTimeout, boolean discovery) {
        Set<Integer> unreachable = unreachablePorts.get();
        List<RedisURI> reachable = StreamSupport.stream(seeds.spliterator(), false)
                .filter(seed -> !unreachable.contains(seed.getPort()))
                .toList();
        if (reachable.isEmpty()
                && onClusterClock) { // Connect timeouts pass in real time, and would delay the shutdown.
            return CompletableFuture.failedFuture(new RedisConnectionException("No node is reachable: " + seeds));
        }
        if (reachable.isEmpty()) {
            return refresh.loadViews(seeds, connectTimeout, discovery).toCompletableFuture();
        }
        // Discovery would connect to the unreachable nodes. Without it, the next refresh queries any new node.
        CompletableFuture<Map<RedisURI, Partitions>> views = refresh.loadViews(
                        reachable, connectTimeout, discovery && unreachable.isEmpty())
                .toCompletableFuture();
        CompletableFuture<Boolean> finished = views.handle((_, _) -> true);
        Future<?> check = executor.scheduleWithFixedDelay(
                () -> {
                    if (!unreachable.containsAll(unreachablePorts.get())) {
                        finished.complete(false);
                    }
                },
                CHECK_INTERVAL_MS,
                CHECK_INTERVAL_MS,
                TimeUnit.MILLISECONDS);
        return finished.thenCompose(isFinished -> {
            check.cancel(false);
            return isFinished
                    ? views.thenCompose(this::disconnectRemovedNodes)
                    : load(refresh, seeds, connectTimeout, discovery);
        });
    }

    /** Lettuce fails the unanswered commands of a node that leaves the topology while it is still connected. */
    private CompletableFuture<Map<RedisURI, Partitions>> disconnectRemovedNodes(Map<RedisURI, Partitions> views) {
        Set<Integer> removed = views.values().stream()
                .flatMap(Partitions::stream)
                .filter(node -> !isInTopology(node))
                .map(node -> node.getUri().getPort())
                .filter(unreachablePorts.get()::contains)
                .collect(Collectors.toSet());
        return channels.close(removed::contains).thenApply(_ -> views);
    }
}
