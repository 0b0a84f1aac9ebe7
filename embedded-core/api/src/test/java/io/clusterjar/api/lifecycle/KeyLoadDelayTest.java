package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentSpec;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.Fault;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Verifies that {@code key-load-delay} keeps a node in the loading state. Here 100 keys take 10 seconds. */
class KeyLoadDelayTest {
    private static final int KEYS = 100;

    private static EmbeddedRedisBuilder builder() {
        return EmbeddedRedis.builder().config("save", "3600 1").config("key-load-delay", "100000");
    }

    private static ClusterNode populate(ClusterNode node) {
        for (int i = 0; i < KEYS; i++) {
            node.execute("SET", "{key}" + i, "value");
        }
        return node;
    }

    private static void assertLoading(ClusterNode node) {
        assertThatThrownBy(() -> node.execute("DBSIZE")).hasMessageStartingWith("LOADING");
    }

    private static void assertLoadsForTenSeconds(ClusterNode node) {
        node.deployment().clock().advance(Duration.ofMillis(9_500));
        assertLoading(node);
        assertThat(node.execute("INFO", "persistence")).asString().contains("loading:1", "loading_loaded_perc:9");
        assertThat(node.deployment().isConverged()).isFalse();
        node.deployment().clock().advance(Duration.ofSeconds(1));
        assertThat(node.execute("DBSIZE")).isEqualTo((long) KEYS);
    }

    @ParameterizedTest
    @CsvSource({"no, SAVE", "yes, PING", "yes, BGREWRITEAOF"})
    void shouldReplyLoadingWhenRestarted(String appendOnly, String command) {
        try (EmbeddedRedis redis = builder().config("appendonly", appendOnly).startStepped(1)) {
            ClusterNode node = populate(redis.initialMaster());
            node.execute(command);
            redis.clock().advance(Duration.ofSeconds(1));

            node.restart();

            assertThat(redis.isClusterOk()).isFalse();
            assertLoadsForTenSeconds(node);
            assertThat(redis.isClusterOk()).isTrue();
        }
    }

    @Test
    void shouldReplyLoadingWhenReplicaResynchronizes() {
        try (EmbeddedRedis redis = builder().replicas(1).startStepped(1)) {
            populate(redis.initialMaster());
            ClusterNode replica = redis.node(1);

            replica.restartWithoutData();
            redis.await()
                    .until(
                            "loading",
                            () -> String.valueOf(replica.execute("INFO")).contains("\nloading:1"));

            assertLoadsForTenSeconds(replica);
            redis.await().converged();
        }
    }

    @Test
    void shouldRejoinClusterWhenLoadEnds() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .config("save", "3600 1")
                .config("key-load-delay", "100000")
                .startStepped(1)) {
            ClusterNode node = populate(cluster.masterOf("key"));

            node.restart();

            assertLoadsForTenSeconds(node);
            cluster.await().converged();
        }
    }

    @Test
    void shouldFinishLoadWhenDelayIsRemoved() {
        try (EmbeddedRedis redis = builder().startStepped(1)) {
            ClusterNode node = populate(redis.initialMaster());
            node.restart();

            node.execute("CONFIG", "SET", "key-load-delay", "0");

            redis.await().atMost(Duration.ofSeconds(1)).clusterOk();
            assertThat(node.keyCount()).isEqualTo(KEYS);
        }
    }

    @Test
    void shouldKeepDataWhenStoppedOrPausedWhileLoading() {
        try (EmbeddedRedis redis = builder().startStepped(1)) {
            ClusterNode node = populate(redis.initialMaster());
            node.restart();
            node.restart();
            Fault pause = node.pause();
            redis.clock().advance(Duration.ofSeconds(1));
            pause.close();
            assertLoading(node);

            redis.await().clusterOk();

            assertThat(node.keyCount()).isEqualTo(KEYS);
        }
    }

    @Test
    void shouldServeAtOnceWhenResetWhileLoading() {
        try (EmbeddedRedis redis = builder().startStepped(1)) {
            populate(redis.initialMaster()).restart();

            redis.reset();
            redis.clock().advance(Duration.ofSeconds(1));

            assertThat(redis.initialMaster().execute("DBSIZE")).isEqualTo(0L);
        }
    }

    @Test
    void shouldDelayStartWhenDirectoryHasData(@TempDir Path directory) {
        DeploymentSpec spec = builder().replicas(1).directory(directory).spec();
        long emptyStartMs;
        try (RedisDeployment redis = spec.startStepped(1)) {
            emptyStartMs = Handles.deployment(redis).launcher().runtime().time().nowMs();
            populate(redis.node(0));
            redis.await().replicated();
        }
        try (RedisDeployment redis = spec.startStepped(1)) {
            assertThat(Handles.deployment(redis).launcher().runtime().time().nowMs() - emptyStartMs)
                    .isBetween(9_000L, 12_000L);
            assertThat(redis.node(0).execute("DBSIZE")).isEqualTo((long) KEYS);
        }
    }

    @Test
    void shouldWaitInRestartUnlessClockIsFrozen() {
        try (EmbeddedRedis redis = builder().config("key-load-delay", "500").start()) {
            ClusterNode node = populate(redis.initialMaster());
            node.restart();
            assertThat(node.execute("DBSIZE")).isEqualTo((long) KEYS);

            redis.clock().freeze();
            node.restart();
            assertLoading(node);
            redis.clock().advance(Duration.ofSeconds(1));
            assertThat(node.execute("DBSIZE")).isEqualTo((long) KEYS);
        }
    }

    @Test
    void shouldSleepWhenDebugReloads() {
        try (EmbeddedRedis redis = builder().startStepped(1)) {
            ClusterNode node = populate(redis.initialMaster());

            node.execute("DEBUG", "RELOAD");

            redis.clock().advance(Duration.ofSeconds(9));
            assertThat(node.isRunning()).isFalse();
            redis.clock().advance(Duration.ofSeconds(2));
            assertThat(node.isRunning()).isTrue();
        }
    }
}
