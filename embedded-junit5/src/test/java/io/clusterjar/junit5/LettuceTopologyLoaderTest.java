package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.models.partitions.Partitions;
import io.lettuce.core.cluster.topology.ClusterTopologyRefresh;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class LettuceTopologyLoaderTest {
    @Test
    void shouldRestartTheRefreshWhenANodeCrashesBeforeItReplies() throws Exception {
        RedisURI crashing = RedisURI.create("127.0.0.1", 1);
        RedisURI healthy = RedisURI.create("127.0.0.1", 2);
        ClusterTopologyRefresh refresh =
                (seeds, timeout, discovery) -> healthy.equals(seeds.iterator().next()) && !discovery
                        ? CompletableFuture.completedFuture(Map.of(healthy, new Partitions()))
                        : new CompletableFuture<>();
        AtomicReference<Set<Integer>> unreachable = new AtomicReference<>(Set.of());
        ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
        try {
            var views = new LettuceTopologyLoader(unreachable::get, new LettuceChannels(), executor, false)
                    .load(refresh, List.of(crashing, healthy), Duration.ofSeconds(1), true);
            assertThat(views).isNotDone();

            unreachable.set(Set.of(crashing.getPort()));

            assertThat(views.get(1, TimeUnit.MINUTES)).containsOnlyKeys(healthy);
        } finally {
            executor.shutdownNow();
        }
    }
}
