package io.clusterjar.chronicle.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ChronicleStorage;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.ServerVersion;
import io.clusterjar.StartFailedException;
import io.clusterjar.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Reopens a Chronicle store with another server version. */
class VersionedStoreTest {
    @TempDir
    Path directory;

    private EmbeddedRedis start(ServerVersion version) {
        return EmbeddedRedis.builder()
                .version(version)
                .storage(ChronicleStorage.at(directory).expecting(100, 200))
                .start();
    }

    static List<Arguments> upgrades() {
        return List.of(
                        Arguments.of(ServerVersion.REDIS_7_4, ServerVersion.REDIS_8_8, ServerVersion.REDIS_7_4),
                        Arguments.of(ServerVersion.REDIS_7_2, ServerVersion.VALKEY_9_1, ServerVersion.REDIS_8_8))
                .subList(0, Tier.select(1, 2));
    }

    @ParameterizedTest
    @MethodSource("upgrades")
    void shouldUpgradeAndThenRefuseAVersionThatLacksTheTypes(
            ServerVersion first, ServerVersion upgrade, ServerVersion other) throws IOException {
        String value = "x".repeat(500);
        try (EmbeddedRedis redis = start(first)) {
            redis.initialMaster().execute("XADD", "stream", "1-1", "field", value);
        }
        try (EmbeddedRedis redis = start(upgrade)) {
            redis.initialMaster().execute("XADD", "stream", "2-1", "field", value);
            redis.initialMaster().execute("HSETEX", "hash", "PXAT", "4102444800000", "FIELDS", "1", "field", value);
        }
        Map<Path, Long> before = fileSizes();
        assertThatThrownBy(() -> start(other))
                .isInstanceOf(StartFailedException.class)
                .hasMessageContaining("select ServerVersion." + upgrade);
        assertThat(fileSizes()).isEqualTo(before);
        try (EmbeddedRedis redis = start(upgrade)) {
            assertThat(redis.initialMaster().execute("XLEN", "stream")).isEqualTo(2L);
            assertThat(redis.initialMaster().execute("HPEXPIRETIME", "hash", "FIELDS", "1", "field"))
                    .isEqualTo(List.of(4102444800000L));
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"REDIS_7_4, REDIS_8_8, false", "VALKEY_8_1, VALKEY_9_1, true"})
    void shouldKeepTheDataWhenRestartedAsALaterVersionAndThenAnEarlierOne(
            ServerVersion first, ServerVersion upgrade, boolean crash) {
        String value = "x".repeat(500);
        try (EmbeddedRedis redis = start(first)) {
            ClusterNode node = redis.initialMaster();
            node.execute("XADD", "stream", "1-1", "field", value);
            if (crash) {
                node.crash();
            }

            node.restartAs(upgrade);
            node.execute("HSETEX", "hash", "PXAT", "4102444800000", "FIELDS", "1", "field", value);
            assertThatThrownBy(() -> node.restartAs(first))
                    .isInstanceOf(StartFailedException.class)
                    .hasMessageContaining("select ServerVersion." + upgrade);
            node.restart();

            assertThat(node.version()).isEqualTo(upgrade);
            assertThat(node.execute("XRANGE", "stream", "-", "+"))
                    .isEqualTo(List.of(List.of("1-1", List.of("field", value))));
            assertThat(node.execute("HPEXPIRETIME", "hash", "FIELDS", "1", "field"))
                    .isEqualTo(List.of(4102444800000L));
        }
    }

    private Map<Path, Long> fileSizes() throws IOException {
        Map<Path, Long> sizes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                sizes.put(file, Files.size(file));
            }
        }
        return sizes;
    }
}
