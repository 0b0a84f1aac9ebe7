package io.clusterjar.engine.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.ServerVersion;
import io.clusterjar.StartFailedException;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** RDB files with records that embedded nodes never write. */
class UnusualRdbTest {
    private static final String KEY = "00 016b 0176";
    private static final String END = "ff 0000000000000000";
    /** The key {@code k} with the entries 7-1 and 8-1, up to its stored length. */
    private static final String STREAM_START = "15 016b 01 10 00000000000000070000000000000001"
            + " 28 280000000f00 0201 0001 0101 816602 0001 0201 0001 0001 817602 0401 0201 0101 0001 817702 0401 ff";

    private static final String STREAM_END = "0801 0701 0000 02 00";

    /** The records of a file, up to its end. */
    enum Content {
        SHORT_STREAM(STREAM_START + "01" + STREAM_END + END),
        LONG_STREAM(STREAM_START + "05" + STREAM_END + END),
        STREAM_WITHOUT_NODES("15 016b 00 01 0000 0000 0000 00 00" + END),
        CANDIDATE_HASH("16 016b 02 00 0161 0131 81000003bb2cc3d800 0162 0132" + END),
        CANDIDATE_LISTPACK("17 016b 1f 1f0000000600 816202 813202 f400d8c32cbb03000009 816102 813102 0001 ff" + END),
        KEY_METADATA("f3 01 016d6574 0205 00" + KEY + END),
        EMPTY_SET("02 0165 00" + KEY + END),
        SCRIPT("fa 036c7561 0872657475726e2031" + KEY + END),
        END_MARK(KEY + END + "61".repeat(40)),
        /** No real server loads it without the module. */
        MODULE_DATA("f7 8145e25238df912c03 0202 0201 00" + KEY + END),
        /** Likewise. */
        SEARCH_DATA("f7 817edfe29dd7b1d01a 0201 0201 00" + KEY + END);

        private final String hex;

        Content(String hex) {
            this.hex = hex;
        }
    }

    @RegisterExtension
    final LoggedWarnings log = new LoggedWarnings();

    private final List<String> warnings = log.lines();

    @TempDir
    Path directory;

    private Path write(String name, ServerVersion version, String records) throws IOException {
        String magic = ServerProfile.valueOf(version.name()).rdbDialect().magic();
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.write(file, Bytes.latin1(magic + Bytes.text(HexFormat.of().parseHex(records.replace(" ", "")))));
    }

    @ParameterizedTest
    @Tag("long")
    @EnumSource(ServerVersion.class)
    void shouldLoadWhatTheRealServerLoads(ServerVersion version) throws IOException {
        for (Content content : Content.values()) {
            if (content != Content.MODULE_DATA && content != Content.SEARCH_DATA) {
                Path file = write("dump.rdb", version, content.hex);
                assertThat(describe(version, file))
                        .as(content.name())
                        .isEqualTo(RealLoad.query(
                                RealServer.valueOf(version.name()), directory, false, UnusualRdbTest::describe));
            }
        }
    }

    private static Optional<String> describe(ServerVersion version, Path file) throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                        .version(version)
                        .initialData(file)
                        .start();
                RespClient client = new RespClient(new Socket(redis.node(0).host(), redis.port()))) {
            return Optional.of(describe(client));
        } catch (StartFailedException refused) {
            return Optional.empty();
        }
    }

    private static String describe(RespClient client) {
        StringBuilder replies = new StringBuilder();
        for (String request : List.of(
                "DBSIZE",
                "GET k",
                "XLEN k",
                "XRANGE k - +",
                "HMGET k a b",
                "HPEXPIRETIME k FIELDS 2 a b",
                "XDEL k 7-1",
                "XLEN k")) {
            replies.append(client.call(request.split(" ")));
        }
        return replies.toString();
    }

    @ParameterizedTest
    @CsvSource({
        "MODULE_DATA, the auxiliary data of the module type ReJSON-RL at byte 9",
        "SEARCH_DATA, 'Redis'' Search index definitions (type ft_index0, which clusterjar cannot read; repeat"
                + " FT.CREATE for each index, on a replica between CONFIG SET replica-read-only no and yes) at byte 9'",
        "KEY_METADATA, the module metadata of a key at byte 9",
        "EMPTY_SET, a key with an empty collection at byte 9",
        "SCRIPT, a cached Lua script at byte 9"
    })
    void shouldWarnOnceWhenALoadSkipsData(Content content, String warning) throws IOException {
        Path file = write("seed.rdb", ServerVersion.REDIS_8_8, content.hex);
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .version(ServerVersion.REDIS_8_8)
                .initialData(file)
                .startStepped(1)) {
            cluster.reset();
            assertThat(cluster.client().get("k")).isEqualTo("v");
            assertThat(warnings).containsExactly(file + ": Skipped " + warning + " of the RDB");
        }
        for (String name : List.of("dump.rdb", "appendonly.aof")) {
            warnings.clear();
            write(name + "/node-1/" + name, ServerVersion.REDIS_8_8, content.hex);
            try (EmbeddedRedis redis = EmbeddedRedis.builder()
                    .version(ServerVersion.REDIS_8_8)
                    .directory(directory.resolve(name))
                    .config("appendonly", name.endsWith("aof") ? "yes" : "no")
                    .start()) {
                assertThat(redis.client().get("k")).isEqualTo("v");
                assertThat(warnings).singleElement().asString().contains("node-1", warning);
            }
        }
    }

    /** Valkey 9.1 wrote these records while it imported {@code a}, and had only {@code x} after a restart. */
    @Test
    void shouldSkipTheKeysOfAnUnfinishedSlotImport() throws IOException {
        String slotImport = "f3 28" + "32".repeat(40) + "02 7a98 7c8c 4064 40c8";
        Path file = write("seed.rdb", ServerVersion.VALKEY_9_1, slotImport + "fe00 fb0200 000178c001 000161c001" + END);
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .version(ServerVersion.VALKEY_9_1)
                .initialData(file)
                .startStepped(1)) {
            assertThat(redis.node(0).execute("KEYS", "*")).isEqualTo(List.of("x"));
            assertThat(warnings).anyMatch(line -> line.contains("Skipped a key of an unfinished slot import"));
        }
    }

    @ParameterizedTest
    @CsvSource({"SHORT_STREAM, yes", "SHORT_STREAM, no", "LONG_STREAM, yes", "LONG_STREAM, no"})
    void shouldReloadAStreamWithAWrongLengthAsItShrinks(Content content, String preamble) throws IOException {
        Path file = write("seed.rdb", ServerVersion.REDIS_7_2, content.hex);
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .version(ServerVersion.REDIS_7_2)
                .config("appendonly", "yes")
                .config("aof-use-rdb-preamble", preamble)
                .initialData(file)
                .startStepped(1)) {
            ClusterNode node = redis.node(0);
            for (String id : List.of("7-1", "8-1")) {
                assertThat(node.execute("XDEL", "k", id)).isEqualTo(1L);
                Object entries = node.execute("XRANGE", "k", "-", "+");
                node.execute("BGREWRITEAOF");
                redis.await()
                        .until(
                                "the rewrite ends",
                                () -> String.valueOf(node.execute("INFO", "persistence"))
                                        .contains("aof_rewrite_in_progress:0"));
                node.restart();
                assertThat(node.execute("TYPE", "k")).isEqualTo("stream");
                assertThat(node.execute("XRANGE", "k", "-", "+")).isEqualTo(entries);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "REDIS_7_2, REDIS_7_4, 16 016b 01 00 0161 0131, select ServerVersion.REDIS_7_4",
        "REDIS_8_8, REDIS_7_4, 63 016b, no ServerVersion reads it",
        "REDIS_7_2, REDIS_8_8, 07 016b 8145e25238df912c03 00, no ServerVersion reads it",
        "REDIS_8_8, REDIS_8_8, 07 016b 8145e25238df912c03 00, the JSON module is not loaded"
    })
    void shouldRecommendOnlyAVersionThatLoadsTheFile(
            ServerVersion reader, ServerVersion writer, String records, String message) throws IOException {
        Path file = write("seed.rdb", writer, records + END);
        assertThatThrownBy(() -> EmbeddedRedis.builder()
                        .version(reader)
                        .initialData(file)
                        .startStepped(1))
                .hasMessageContaining(message);
    }
}
