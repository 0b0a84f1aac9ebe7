package io.clusterjar.modules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;

import io.clusterjar.ChronicleStorage;
import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a compaction rule, which spans two keys, keeps its open bucket wherever the keys are stored. */
class CompactionRulesTest {
    private static final String SOURCE = "{k}source";
    private static final String SUMS = "{k}sums";

    private static EmbeddedRedisBuilder redis() {
        return EmbeddedRedis.builder().modules(RedisModule.TIMESERIES).config("appendfsync", "always");
    }

    /** The first sample precedes the rule, so the open bucket cannot be derived from the samples. */
    private static void createRule(LocalClient client) {
        client.execute("TS.ADD", SOURCE, "1", "100");
        client.execute("TS.CREATE", SUMS);
        client.execute("TS.CREATERULE", SOURCE, SUMS, "AGGREGATION", "sum", "10");
        client.execute("TS.ADD", SOURCE, "2", "3");
    }

    private static Object closeBucket(LocalClient client) {
        client.execute("TS.MADD", SOURCE, "3", "4", SOURCE, "10", "1");
        return String.valueOf(client.execute("TS.GET", SUMS));
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "no"})
    void shouldSurviveAofRewrite(String preamble) {
        try (EmbeddedRedis redis = redis().config("appendonly", "yes")
                .config("aof-use-rdb-preamble", preamble)
                .startStepped(1)) {
            ClusterNode node = redis.initialMaster();
            createRule(redis.client());
            node.execute("BGREWRITEAOF");
            redis.clock().advance(Duration.ofSeconds(5));
            assertThat(node.execute("INFO", "persistence"))
                    .asString()
                    .contains("aof_rewrite_in_progress:0")
                    .doesNotContain("aof_rewrites:0");
            node.crash(CrashMode.POWER_LOSS);
            node.restart();

            assertThat(closeBucket(redis.client())).isEqualTo("[0, 7]");
        }
    }

    @Test
    void shouldSaveOpenBucketAsAtStartOfBackgroundSave() {
        try (EmbeddedRedis redis =
                redis().config("rdb-key-save-delay", "1000000").startStepped(1)) {
            ClusterNode node = redis.initialMaster();
            createRule(redis.client());
            assertThat(redis.client().execute("BGSAVE")).asString().contains("started");
            redis.client().execute("TS.ADD", SOURCE, "50", "50");
            redis.client().execute("RENAME", SUMS, "renamed");
            assertThat(node.execute("INFO", "persistence")).asString().contains("rdb_bgsave_in_progress:1");
            redis.clock().advance(Duration.ofSeconds(10));
            node.crash();
            node.restart();

            assertThat(node.execute("KEYS", "*")).asInstanceOf(LIST).containsExactlyInAnyOrder(SOURCE, SUMS);
            assertThat(closeBucket(redis.client())).isEqualTo("[0, 7]");
        }
    }

    @Test
    void shouldSurviveFullResynchronization() {
        try (EmbeddedRedis redis = redis().replicas(1).startStepped(1)) {
            ClusterNode replica = redis.replicas().get(0);
            createRule(redis.client());
            replica.crash();
            replica.restart();
            redis.clock().advance(Duration.ofSeconds(10));
            closeBucket(redis.client());
            redis.await().replicated();

            assertThat(replica.execute("TS.GET", SUMS)).hasToString("[0, 7]");
        }
    }

    @Tag("slow")
    @Test
    void shouldSurviveRestartsWithOffHeapStorage(@TempDir Path directory) {
        ChronicleStorage storage =
                ChronicleStorage.at(directory).expecting(1000, 256).onHeap(1 << 20);
        try (EmbeddedRedis redis = redis().storage(storage).start()) {
            ClusterNode node = redis.initialMaster();
            createRule(redis.client());
            node.stop();
            node.restart();
            assertThat(closeBucket(redis.client())).isEqualTo("[0, 7]");
            redis.client().execute("RENAME", SUMS, "renamed");
            node.stop();
            node.restart();
            redis.client().execute("TS.ADD", SOURCE, "20", "5");
            node.crash();
            node.restart();

            assertThat(redis.client().execute("TS.GET", "renamed")).hasToString("[10, 1]");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_8_8", "VALKEY_9_1"})
    void shouldSurviveAtomicMigrationAndEndWithMigrate(ServerVersion version) {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .version(version)
                .modules(RedisModule.TIMESERIES)
                .masters(3)
                .replicas(0)
                .startStepped(1)) {
            createRule(cluster.client());
            ClusterNode first = cluster.masterOf(SOURCE);
            List<ClusterNode> others = cluster.masters().stream()
                    .filter(node -> !node.equals(first))
                    .toList();

            cluster.reshard(SOURCE).atomically().to(others.get(0));
            assertThat(closeBucket(cluster.client())).isEqualTo("[0, 7]");

            cluster.reshard(SOURCE).to(others.get(1));
            assertThat(cluster.client().execute("TS.GET", SUMS, "LATEST")).hasToString("[0, 7]");
            assertThat(cluster.client().execute("TS.CREATERULE", SOURCE, SUMS, "AGGREGATION", "sum", "10"))
                    .isEqualTo("OK");
        }
    }
}
