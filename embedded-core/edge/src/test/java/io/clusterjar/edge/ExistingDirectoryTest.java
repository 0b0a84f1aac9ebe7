package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ChronicleStorage;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.LocalClient;
import io.clusterjar.NodeEngine;
import io.clusterjar.StartFailedException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens directories that an {@link EmbeddedRedis} wrote. */
class ExistingDirectoryTest {
    private static final int KEYS = 500;

    @TempDir
    Path directory;

    private static void write(EmbeddedRedisBuilder builder) {
        try (EmbeddedRedis redis = builder.engine(NodeEngine.EMBEDDED).start();
                LocalClient client = redis.client()) {
            client.eval("for i = 1, ARGV[1] do redis.call('SET', 'key' .. i, i) end", List.of(), "" + KEYS);
            client.execute("SET", "session", "open", "EX", "100000");
            client.execute("XADD", "events", "1-1", "sold", "2");
        }
    }

    /** Starts twice, because the first start may convert the files. */
    private static void assertOpensWhole(EdgeRedisBuilder builder) {
        for (int start = 1; start <= 2; start++) {
            try (EdgeRedis edge = builder.start()) {
                assertThat(edge.client().incr("starts")).isEqualTo(start);
                assertThat(edge.client().execute("DBSIZE")).isEqualTo(KEYS + 3L);
                assertThat(edge.client().get("key" + KEYS)).isEqualTo("" + KEYS);
                assertThat((Long) edge.client().execute("TTL", "session")).isPositive();
                assertThat(edge.client().execute("XLEN", "events")).isEqualTo(1L);
            }
        }
    }

    private EmbeddedRedisBuilder chronicle(String appendOnly) {
        return EmbeddedRedis.builder()
                .storage(ChronicleStorage.at(directory).expecting(1000, 100))
                .config("appendonly", appendOnly);
    }

    @ParameterizedTest
    @ValueSource(strings = {"no", "yes"})
    void shouldOpenPlainFilesWhenTheyHaveAnRdbOrAnAof(String appendOnly) {
        write(EmbeddedRedis.builder().directory(directory).config("appendonly", appendOnly));
        assertOpensWhole(EdgeRedis.builder(directory));
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"false, no", "false, yes", "true, no", "true, yes"})
    void shouldOpenWithChronicleWhenWrittenWithAnyStorage(boolean byChronicle, String appendOnly) {
        write(
                byChronicle
                        ? chronicle(appendOnly)
                        : EmbeddedRedis.builder().directory(directory).config("appendonly", appendOnly));
        assertOpensWhole(EdgeRedis.builder(directory).chronicle(1000, 100));
    }

    @Tag("slow")
    @Test
    void shouldLoadTheAofWhenChronicleIsTurnedOffAndOnAgain() {
        write(chronicle("yes"));

        assertOpensWhole(EdgeRedis.builder(directory));

        try (EdgeRedis edge = EdgeRedis.builder(directory).chronicle(1000, 100).start()) {
            assertThat(edge.client().get("starts")).isEqualTo("2");
        }
    }

    @Tag("slow")
    @Test
    void shouldRefuseChronicleFilesWithoutAnAofWhenTheOptionIsMissing() {
        write(chronicle("no"));

        assertThatThrownBy(() -> EdgeRedis.builder(directory).start().close())
                .isInstanceOf(StartFailedException.class)
                .hasMessageContaining("chronicle(");

        assertOpensWhole(EdgeRedis.builder(directory).chronicle(1000, 100));
    }

    @Test
    void shouldKeepTheFormatWhenAnEmbeddedRedisOpensTheDirectoryAgain() {
        try (EdgeRedis edge = EdgeRedis.builder(directory).start()) {
            edge.client().set("k", "v");
        }
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .engine(NodeEngine.EMBEDDED)
                .directory(directory)
                .config("appendonly", "yes")
                .start()) {
            assertThat(redis.client().get("k")).isEqualTo("v");
        }
    }

    @Test
    void shouldSuggestTheParentWhenGivenTheDirectoryOfANode() {
        EdgeRedis.builder(directory).start().close();

        assertThatThrownBy(() ->
                        EdgeRedis.builder(directory.resolve("node-1")).start().close())
                .hasMessageEndingWith("Use its parent, " + directory);
        assertThat(directory.resolve("node-1/node-1")).doesNotExist();
    }

    @Test
    void shouldNamePeersWhenTheDirectoryIsStandalone() {
        EdgeRedis.builder(directory).start().close();

        EdgeRedisBuilder clustered =
                EdgeRedis.builder(directory).port(7001).peers("127.0.0.1:7001", "127.0.0.1:7011", "127.0.0.1:7021");
        assertThatThrownBy(() -> clustered.start().close()).hasMessageContaining("Remove peers(..)");
    }

    @Test
    void shouldNamePeersWhenTheDirectoryBelongsToACluster() {
        EmbeddedCluster.builder()
                .unformed(2)
                .engine(NodeEngine.EMBEDDED)
                .directory(directory)
                .start()
                .close();

        assertThatThrownBy(() -> EdgeRedis.builder(directory).start().close()).hasMessageContaining("Set peers(..)");
    }
}
