package io.clusterjar.junit5;

import static io.clusterjar.RedisModule.SEARCH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.ServerVersion;
import io.clusterjar.frameworks.DataCleanup;
import io.clusterjar.frameworks.SavedIndexes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which cleanups keep a Search index, and how a missing one is reported. */
class MissingIndexTest {
    private static final String[] CREATE = {"FT.CREATE", "products", "SCHEMA", "name", "TEXT"};
    private static final String[] SEARCH_ALL = {"FT.SEARCH", "products", "*", "NOCONTENT"};

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepDefinitionsOnAllNodesWhenKeysAreRemoved(boolean fallsBackToReset) {
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().replicas(1).modules(SEARCH).startStepped(1)) {
            ClusterNode master = redis.node(0);
            master.execute(CREATE);
            master.execute("FT.ALIASADD", "shop", "products");
            master.execute("FT.SYNUPDATE", "products", "group", "shoe", "boot");
            master.execute("FT.DICTADD", "brands", "acme");
            master.execute("HSET", "old", "name", "boot");
            master.execute("CONFIG", "SET", "min-replicas-to-write", fallsBackToReset ? "2" : "0");

            DataCleanup.healAndFlush(redis);

            assertThat(redis.nodes())
                    .allSatisfy(node ->
                            assertThat(node.execute("FT.DICTDUMP", "brands")).isEqualTo(List.of("acme")));
            master.execute("HSET", "new", "name", "boot");
            redis.await().replicated();
            assertThat(redis.nodes())
                    .allSatisfy(node -> assertThat(node.execute("FT.SEARCH", "shop", "shoe", "NOCONTENT"))
                            .isEqualTo(List.of(1L, "new")));
        }
    }

    @Tag("slow")
    @Test
    void shouldKeepAnIndexOnAllShardsWhenKeysAreRemoved() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().replicas(1).modules(SEARCH).startStepped(1)) {
            cluster.masterOf("old").execute(CREATE);
            cluster.masterOf("old").execute("HSET", "old", "name", "boot");

            DataCleanup.healAndFlush(cluster);

            assertThat(cluster.node(0).execute(SEARCH_ALL)).isEqualTo(List.of(0L));
            assertThat(cluster.nodes())
                    .allSatisfy(node -> assertThat(node.execute("FT._LIST")).isEqualTo(List.of("products")));
        }
    }

    @Test
    void shouldReportAnIndexThatAResetHasDroppedUntilItIsCreatedAgain() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().modules(SEARCH).startStepped(1)) {
            redis.node(0).execute(CREATE);
            redis.reset();

            assertThatThrownBy(() -> redis.node(0).execute(SEARCH_ALL)).hasMessageContaining("Index not found");
            assertThat(redis.describe()).contains("No master has the index products", "BetweenTests.EMPTY");

            redis.node(0).execute(CREATE);
            assertThat(redis.describe()).doesNotContain("missing indexes");
        }
    }

    @Test
    void shouldReportAMissingIndexWhenTheErrorIsThatOfRedis88() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .version(ServerVersion.REDIS_8_8)
                .modules(SEARCH)
                .startStepped(1)) {
            assertThatThrownBy(() -> redis.node(0).execute(SEARCH_ALL)).hasMessageContaining("SEARCH_INDEX_NOT_FOUND");
            assertThat(redis.describe()).contains("No master has the index products");
        }
    }

    @Test
    void shouldNameTheNewMasterThatLacksAnIndex() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().modules(SEARCH).startStepped(1)) {
            ClusterNode node = cluster.node(0);
            node.execute(CREATE);
            ClusterNode added = cluster.addMaster();
            cluster.rebalance();

            assertThatThrownBy(() -> node.execute(SEARCH_ALL)).hasMessageContaining("Index not found: products");
            assertThat(cluster.describe())
                    .contains("products is missing on " + added.name() + ". ", "Repeat FT.CREATE");

            assertThatThrownBy(() -> node.execute(CREATE)).hasMessageContaining("Index already exists");
            assertThat(node.execute(SEARCH_ALL)).isEqualTo(List.of(0L));
        }
    }

    @Test
    void shouldIndexTheInitialDataCompletelyWhenAnIndexIsRestored(@TempDir Path directory) throws IOException {
        Path data = Files.writeString(directory.resolve("data.txt"), "HSET old color red");
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().modules(SEARCH).initialData(data).startStepped(1)) {
            redis.node(0).execute(CREATE);
            redis.node(0).execute("FT.ALTER", "products", "SCHEMA", "ADD", "color", "TEXT");
            redis.node(0).execute("FT.SYNUPDATE", "products", "group", "red", "ruby");
            SavedIndexes saved = new SavedIndexes(redis);

            redis.reset();
            saved.restoreAfterReset();

            assertThat(redis.node(0).execute("FT.SEARCH", "products", "@color:ruby", "NOCONTENT"))
                    .isEqualTo(List.of(1L, "old"));
        }
    }

    @Test
    void shouldExplainAnIndexInAnAofWhenTheModuleIsNotLoaded(@TempDir Path directory) {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .directory(directory)
                .config("appendonly", "yes")
                .modules(SEARCH)
                .start()) {
            redis.node(0).execute(CREATE);
        }

        assertThatThrownBy(EmbeddedRedis.builder()
                        .version(ServerVersion.REDIS_8_8)
                        .directory(directory)
                        .config("appendonly", "yes")::start)
                .hasMessageContainingAll("an index definition", "Set modules(RedisModule.SEARCH)");
    }

    @Nested
    @RedisCluster(replicas = 1, modules = SEARCH)
    class CreatedOnce {
        @BeforeAll
        static void createIndex(EmbeddedCluster cluster) {
            cluster.node(0).execute(CREATE);
        }

        @RepeatedTest(2)
        void shouldHaveOnlyTheEmptyIndexOfBeforeAll(EmbeddedCluster cluster) {
            assertThat(cluster.node(0).execute(SEARCH_ALL)).isEqualTo(List.of(0L));
            assertThat(cluster.nodes())
                    .allSatisfy(node -> assertThat(node.execute("FT._LIST")).isEqualTo(List.of("products")));

            cluster.masterOf("k").execute("HSET", "k", "name", "boot");
            cluster.node(0).execute("FT.CREATE", "own", "SCHEMA", "name", "TEXT");
        }
    }
}
