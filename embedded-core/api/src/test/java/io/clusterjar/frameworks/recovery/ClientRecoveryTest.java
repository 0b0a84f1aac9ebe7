package io.clusterjar.frameworks.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.DataCleanup;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientRecoveryTest {
    private static final Logger LOG = Logger.getLogger(ClientRecovery.class.getName());

    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final AtomicInteger recoveries = new AtomicInteger();

    @BeforeEach
    void captureWarnings() {
        LOG.setFilter(entry -> !warnings.add(entry.getMessage()));
    }

    @AfterEach
    void restoreLogging() {
        LOG.setFilter(null);
    }

    static Stream<Supplier<RedisDeployment>> deployments() {
        return Stream.of(
                EmbeddedRedis.builder().replicas(1)::start,
                EmbeddedRedis.builder().replicas(1).stableEndpoints(Duration.ofSeconds(1))::start,
                EmbeddedSentinel.builder()::start,
                EmbeddedCluster.builder().replicas(1)::start);
    }

    @ParameterizedTest
    @MethodSource("deployments")
    void shouldRecoverClientsOnlyWhenATestHadAFault(Supplier<RedisDeployment> start) {
        try (RedisDeployment redis = start.get()) {
            ClientRecovery recovery = new ClientRecovery(redis);
            recovery.register("the client", recoveries::incrementAndGet);
            for (Runnable cleanup : List.<Runnable>of(redis::reset, () -> DataCleanup.healAndFlush(redis))) {
                for (int i = 0; i < 3; i++) {
                    try (LocalClient client = redis.node(0).client()) {
                        client.set("b", "book");
                    }
                    redis.node(0).execute("GET", "b");
                    redis.clock().advance(Duration.ofMinutes(i));
                    recovery.cleanUp(cleanup);
                }
                assertThat(recoveries).hasValue(0);

                redis.node(0).pause().close();
                recovery.cleanUp(cleanup);
                assertThat(recoveries.getAndSet(0)).isOne();
            }
            assertThat(warnings).isEmpty();
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldDeliverTheFirstMessageToEveryNodeAfterAPowerLoss(boolean resets) {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().replicas(1).start()) {
            ClientRecovery recovery = new ClientRecovery(cluster);
            recovery.register("the client", recoveries::incrementAndGet);
            for (ClusterNode lost : cluster.nodes()) {
                lost.crash(CrashMode.POWER_LOSS);

                recovery.cleanUp(resets ? cluster::reset : () -> DataCleanup.healAndFlush(cluster));

                cluster.nodes().forEach(node -> node.execute("PUBLISH", "news", "sale"));
                cluster.await()
                        .atMost(Duration.ofSeconds(10))
                        .untilAsserted(() -> assertThat((String) lost.execute("CLUSTER", "INFO"))
                                .contains("cluster_stats_messages_publish_received:5"));
            }
        }
    }

    @Test
    void shouldRenewALinkWhosePacketAwaitsARetransmission() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().start()) {
            ClientRecovery recovery = new ClientRecovery(cluster);
            ClusterNode lost = cluster.node(0);
            lost.crash(CrashMode.POWER_LOSS);
            cluster.node(1).execute("PUBLISH", "news", "lost with the power");
            cluster.clock().advance(Duration.ofMillis(10));

            recovery.cleanUp(cluster::healAll);

            cluster.node(1).execute("PUBLISH", "news", "sale");
            cluster.await()
                    .atMost(Duration.ofSeconds(10))
                    .untilAsserted(() -> assertThat((String) lost.execute("CLUSTER", "INFO"))
                            .contains("cluster_stats_messages_publish_received:1"));
        }
    }

    @Tag("slow")
    @Test
    void shouldNameEachClientAndContinueWhenARecoveryFailsOrBlocks() {
        CompletableFuture<String> released = new CompletableFuture<>();
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            ClientRecovery recovery = new ClientRecovery(redis, Duration.ofMillis(50));
            recovery.register("the unknown client", new LettuceRecovery(new Object(), redis));
            recovery.register("the slow client", () -> Polling.until("it is ready", () -> false));
            recovery.register("the blocked client", released::join);
            recovery.register("the closed client", recoveries::incrementAndGet).close();
            recovery.register("the good client", recoveries::incrementAndGet);
            redis.node(0).crash();

            recovery.cleanUp(redis::reset);

            assertThat(warnings)
                    .satisfiesExactly(
                            it -> assertThat(it)
                                    .contains("the unknown client", "version of the library is not supported"),
                            it -> assertThat(it).contains("the slow client", "Timed out waiting until it is ready"),
                            it -> assertThat(it).contains("the blocked client", "Timed out after 50ms"));
            assertThat(recoveries).hasValue(1);
        } finally {
            released.complete("");
        }
    }
}
